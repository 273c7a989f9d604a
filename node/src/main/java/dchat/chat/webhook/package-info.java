/** The rules and tables of webhooks. {@code dchat.webhook} has their HTTP side. */
package dchat.chat.webhook;
