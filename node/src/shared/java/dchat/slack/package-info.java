/**
 * Reads messages in Slack's format and writes them as DChat's text, for webhooks and for imports.
 * Compiled into both the node and the terminal client, so it depends only on Jackson.
 */
package dchat.slack;
