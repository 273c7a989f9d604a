/** {@code dchat restore}: creates a node's data folder from a backup. */
package dchat.node.restore;
