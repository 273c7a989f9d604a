/** Finds a running cluster ({@code JoinLookup}) and asks to join it ({@code JoinRequest}). */
package dchat.node.join;
