/** Values that the transport shares with its callers. They use no other package of the API. */
package dchat.client.api.common;
