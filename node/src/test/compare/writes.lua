-- wrk's requests: an account's messages of 200 bytes. The arguments are its token and a prefix for the ids.
local body = '{"text":"' .. string.rep("x", 200) .. '"}'
local headers, path
local count = 0

function init(args)
  headers = { ["Content-Type"] = "application/json", Authorization = "Bearer " .. args[1] }
  path = "/v1/rooms/general/messages/" .. args[2] .. "-"
end

function request()
  count = count + 1
  return wrk.format("PUT", path .. count, headers, body)
end

function done(summary)
  local errors = summary.errors
  local failed = errors.connect + errors.read + errors.write + errors.status + errors.timeout
  print(summary.requests, failed, summary.duration)
end
