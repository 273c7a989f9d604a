/** {@code dchat remove}: removes a member from the cluster. */
package dchat.node.remove;
