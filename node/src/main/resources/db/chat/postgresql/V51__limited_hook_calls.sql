-- The outgoing webhooks that limited accounts may call. This table stays empty until every node has it.

CREATE TABLE chat_hook_limited (
  -- As in chat_hook_target.
  hook TEXT COLLATE "C" NOT NULL PRIMARY KEY
);
