/** The manual's pages in the jar, and the search that the node and the client share. */
package dchat.manual;
