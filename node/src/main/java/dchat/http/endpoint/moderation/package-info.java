/** Routes of the policy, roles, bans, mutes, reports and the audit log. */
package dchat.http.endpoint.moderation;
