/**
 * Reads what other programs send to webhooks, in the formats of Slack, Mattermost, Rocket.Chat,
 * Alertmanager and GitHub, and writes it as plain text. Sends messages to programs and reads their
 * answers. Doesn't depend on endpoints.
 */
package dchat.http.hook;
