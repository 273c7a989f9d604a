/** Reads and checks the command line and the settings. Start with {@code NodeSettings}. */
package dchat.node.config;
