/**
 * Rooms, direct conversations and their members. Start with {@code RoomRules}. {@code Visibility}
 * decides who may read what.
 */
package dchat.chat.conversation;
