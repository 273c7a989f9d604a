-- 1 if a member without a password has set it under sso.passwords=allow. It then depends on that policy.
ALTER TABLE chat_password ADD COLUMN is_fallback INTEGER NOT NULL DEFAULT 0;
