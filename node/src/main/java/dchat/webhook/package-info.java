/**
 * Webhooks over HTTP. {@code HookEndpoints} manages them, {@code HookDeliveries} receives messages
 * in the formats of Slack, Mattermost, Rocket.Chat, Alertmanager and GitHub, and {@code
 * OutgoingHooks} sends messages to programs.
 */
package dchat.webhook;
