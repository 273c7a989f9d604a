# Rewrites what "dchat setup" says about the Debian package for a container. For sed -E.

# The container starts the node, and makes the backups.
/^Configured\. Start the node/,+3d
s/ Restart it now\.//
/(^Missing|^Not copied): nightly backups/d
/^ +sudo dchat setup --backups/d

s/sudo dchat setup --join/docker compose run --rm dchat setup --join/
s/Copy the current (\S+) from a member/Export DCHAT_ADMIN_TOKEN with the content of a member's \1/
s/sudo DCHAT_ADMIN_TOKEN_FILE=FILE dchat/docker compose run --rm -e DCHAT_ADMIN_TOKEN dchat/
s/sudo dchat/docker compose exec dchat dchat/g
s/sudo systemctl stop dchat/docker compose stop/
s/(Only root can use port [0-9]+\.).*/\1 Give the container the sysctl net.ipv4.ip_unprivileged_port_start=0./
s/,? (and run|Run) this (again )?with sudo/ Check the volume's owner and free space/
s/Run the same command on the other machines.*/Make the same change on any other hosts./
s/Root can find it in/It is also in/

# The link, which is also where the proxy's host should keep its copy of ca.pem.
s,/var/lib/dchat/config,/etc/dchat,g
s/(Put these lines into \S+) on [0-9.]+,/\1 on the proxy's host,/
s,If that runs on another machine. copy (\S+) there\.,Copy \1 to its host: docker compose cp dchat:\1 \1,
s/(  300  A  )127\.0\.0\.1$/\1<this host's public address>/

/^dchat setup: --(id|address) can't change/ {
  s/--(id|address)/DCHAT_\U\1\E in .env/
  s/$/ Change it back. To DELETE this host's chat and join another one instead, run: docker compose down --volumes/
}
s/another name with --id/another DCHAT_ID in .env/
s/Leave out https:.. and the port\./Correct DCHAT_PUBLIC_HOST in .env./
