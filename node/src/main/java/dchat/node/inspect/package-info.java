/** {@code dchat inspect}: shows a node's log and tables. */
package dchat.node.inspect;
