/** IP ranges and proxy rules, shared by the node and the terminal client. */
package dchat.net;
