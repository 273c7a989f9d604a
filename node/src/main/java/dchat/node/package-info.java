/**
 * The node's process: reads the command line and settings, and starts and stops all other parts.
 *
 * <p>Start with {@link dchat.node.Main}, then {@link dchat.node.Node} and {@link
 * dchat.node.NodeParts}, which starts the actors in order. {@link dchat.node.JoinLookup}, {@link
 * dchat.node.JoinRequest} and {@link dchat.node.JoinRecord} let a node join a running cluster. No
 * other package uses this one.
 */
package dchat.node;
