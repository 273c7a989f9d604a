/** The policy, roles, bans, mutes, reports and the audit log. Start with {@code Moderation}. */
package dchat.chat.moderation;
