/** {@code dchat recover}: posts the messages that only one node's data still contains. */
package dchat.node.recover;
