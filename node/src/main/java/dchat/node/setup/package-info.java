/** {@code dchat setup}: writes the configuration and keys of a machine, and renews them. */
package dchat.node.setup;
