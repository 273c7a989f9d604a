package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.Restriction;
import dchat.chat.command.Role;
import dchat.http.web.OpenApiEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Calls every route as every kind of user. {@code AdminRoutesTest} has the administrators' routes.
 */
@Tag("gate")
class RoutePermissionsTest extends HttpTest {
  /**
   * Rita owns the room, Olga the chat, and Mona is a moderator. "out" has signed out, and the
   * session of "late" has expired.
   */
  private static final List<String> PEOPLE =
      List.of("guest", "member", "rita", "mona", "olga", "muted", "banned", "out", "late");

  private static final String EXPECTED =
      """
      GET /health | 200 200 200 200 200 200 200 200 200
      GET /ready | 200 200 200 200 200 200 200 200 200
      GET /metrics | 200 200 200 200 200 200 200 200 200
      GET /messages | 200 200 200 200 200 200 403 401 401
      GET /messages?room={private} | 404 404 200 404 404 404 403 401 401
      GET /openapi.yaml | 200 200 200 200 200 200 200 200 200
      GET /v1/cluster | 200 200 200 200 200 200 403 401 401
      POST /chat {"type":"chat","user":"{me}","text":"hi","room":"general","id":"{id}"} | 200 200 200 200 200 403 403 401 401
      POST /chat {"type":"chat","user":"{me}","text":"hi","room":"{private}","id":"{id}"} | 404 404 200 404 404 404 403 401 401
      POST /chat {"type":"room_add","user":"{me}","room":"new{id}"} | 200 200 200 200 200 403 403 401 401
      POST /chat {"type":"room_delete","user":"{me}","room":"{room}"} | 403 403 200 200 200 403 403 401 401
      GET /v1/accounts?prefix=bo | 200 200 200 200 200 200 403 401 401
      GET /v1/accounts | 400 400 400 200 200 400 403 401 401
      GET /v1/accounts?role=owner | 403 403 403 200 200 403 403 401 401
      POST /v1/accounts {"name":"new{id}","password":"correct-horse-{id}"} | 201 201 201 201 201 201 201 201 201
      GET /v1/accounts/me | 401 200 200 200 200 200 403 401 401
      PUT /v1/accounts/{target}/role {"role":"moderator"} | 401 403 403 403 200 403 403 401 401
      POST /v1/accounts/{target}/reset | 401 403 403 200 200 403 403 401 401
      PUT /v1/accounts/{target}/password {"resetCode":"guess","new":"correct-horse-{id}"} | 401 401 401 401 401 401 401 401 401
      GET /v1/accounts/{target}/export | 401 403 403 403 200 403 403 401 401
      GET /v1/accounts/{target}/erasure | 401 403 403 403 200 403 403 401 401
      DELETE /v1/accounts/{target}?messages=erase | 401 403 403 403 200 403 403 401 401
      GET /v1/sessions | 401 200 200 200 200 200 403 401 401
      DELETE /v1/sessions/1 | 401 200 200 200 200 200 403 401 401
      POST /v1/device-codes | 201 201 201 201 201 201 201 201 201
      POST /v1/session/device {"deviceCode":"guess"} | 410 410 410 410 410 410 410 410 410
      GET /v1/device-codes/guess | 401 404 404 404 404 404 403 401 401
      PUT /v1/device-codes/guess/approval | 401 404 404 404 404 404 403 401 401
      GET /v1/session/push | 401 200 200 200 200 200 403 401 401
      PUT /v1/session/push {"address":"https://push.example.org","key":"a","secret":"b"} | 401 422 422 422 422 422 403 401 401
      POST /v1/session/push/test | 401 200 200 200 200 200 403 401 401
      DELETE /v1/session/push | 401 200 200 200 200 200 403 401 401
      GET /v1/policy | 200 200 200 200 200 200 403 401 401
      PATCH /v1/policy {"rooms.max":5000} | 401 403 403 403 200 403 403 401 401
      GET /v1/cluster/health | 401 403 403 403 200 403 403 401 401
      GET /v1/cluster/settings | 401 401 401 401 401 401 401 401 401
      POST /v1/mail/test {"address":"olga@example.org"} | 401 403 403 403 200 403 403 401 401
      GET /v1/clock | 401 403 403 200 200 403 403 401 401
      POST /v1/clock/confirm {"time":"2023-11-14T22:13:20Z"} | 401 403 403 403 200 403 403 401 401
      POST /v1/clock/confirm {"time":"now"} | 401 400 400 400 400 400 403 401 401
      GET /v1/rooms | 200 200 200 200 200 200 403 401 401
      PUT /v1/rooms/new{id} | 401 201 201 201 201 403 403 401 401
      PUT /v1/rooms/new{id} {"private":true} | 401 201 201 201 201 403 403 401 401
      GET /v1/rooms/{room} | 200 200 200 200 200 200 403 401 401
      PATCH /v1/rooms/{room} {"archived":true} | 401 403 200 200 200 403 403 401 401
      DELETE /v1/rooms/{room} | 401 403 200 200 200 403 403 401 401
      PATCH /v1/rooms/{room} {"slowMode":10} | 401 403 200 200 200 403 403 401 401
      PATCH /v1/rooms/{room} {"private":true} | 401 403 200 403 200 403 403 401 401
      PATCH /v1/rooms/{private} {"slowMode":10} | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{room}/topic {"topic":"news"} | 401 403 200 200 200 403 403 401 401
      GET /v1/rooms/{room}/members | 401 200 200 200 200 200 403 401 401
      GET /v1/rooms/{private}/members | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{private}/members/bob | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{private}/members/bob | 401 404 200 404 404 404 403 401 401
      GET /v1/policy/preview | 401 403 403 200 200 403 403 401 401
      GET /v1/rooms/{room}/preview | 401 200 200 200 200 200 403 401 401
      GET /v1/rooms/{private}/preview | 401 404 200 404 404 404 403 401 401
      PUT /v1/imports/C{id} {"room":"imported{id}"} | 401 403 403 403 200 403 403 401 401
      POST /v1/imports/C{id}/messages {"messages":[]} | 401 403 403 403 404 403 403 401 401
      PATCH /v1/imports/C{id} {} | 401 403 403 403 404 403 403 401 401
      GET /v1/imports/slack/people | 401 403 403 403 200 403 403 401 401
      POST /v1/imports/slack/people {} | 401 403 403 403 200 403 403 401 401
      POST /v1/imports/slack/direct-messages {} | 401 403 403 403 404 403 403 401 401
      POST /v1/imports/C{id}/end | 401 403 403 403 404 403 403 401 401
      GET /v1/deleted-rooms | 401 200 200 200 200 200 403 401 401
      POST /v1/rooms/{room}/restore | 401 403 403 409 409 403 403 401 401
      GET /v1/rooms/{room}/messages | 200 200 200 200 200 200 403 401 401
      GET /v1/rooms/{private}/messages | 404 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{room}/messages/{id} {"text":"hi"} | 401 201 201 201 201 403 403 401 401
      PUT /v1/rooms/{private}/messages/{id} {"text":"hi"} | 401 404 201 404 404 404 403 401 401
      DELETE /v1/rooms/{room}/messages/{message} | 401 403 200 200 200 403 403 401 401
      PUT /v1/rooms/{room}/read-marker {"index":1} | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{private}/read-marker {"index":1} | 401 404 200 404 404 404 403 401 401
      PATCH /v1/rooms/{room}/messages/{message} {"text":"hi"} | 401 403 403 403 403 403 403 401 401
      PATCH /v1/rooms/{private}/messages/{secret} {"text":"hi"} | 401 404 200 404 404 404 403 401 401
      GET /v1/rooms/{room}/messages/{message}/versions | 401 403 403 200 200 403 403 401 401
      GET /v1/rooms/{private}/messages/{secret}/versions | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{room}/messages/{message}/reactions/👍 | 401 200 200 200 200 403 403 401 401
      PUT /v1/rooms/{private}/messages/{secret}/reactions/👍 | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{room}/messages/{message}/reactions/👍 | 401 200 200 200 200 403 403 401 401
      PUT /v1/rooms/{room}/messages/{message}/pin | 401 200 200 200 200 403 403 401 401
      PUT /v1/rooms/{private}/messages/{secret}/pin | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{room}/messages/{message}/pin | 401 200 200 200 200 403 403 401 401
      GET /v1/rooms/{room}/pinning | 200 200 200 200 200 200 403 401 401
      GET /v1/rooms/{private}/pinning | 404 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{room}/pinning {"restricted":false} | 401 403 200 200 200 403 403 401 401
      PUT /v1/rooms/{room}/typing | 400 204 204 204 204 204 403 401 401
      PUT /v1/rooms/{private}/typing | 404 404 204 404 404 404 403 401 401
      GET /v1/dms | 401 200 200 200 200 200 403 401 401
      GET /v1/dms/bob/messages | 401 200 200 200 200 200 403 401 401
      PUT /v1/dms/bob/messages/{id} {"text":"hi"} | 401 201 201 201 201 403 403 401 401
      PATCH /v1/dms/bob/messages/nothing {"text":"hi"} | 401 404 404 404 404 403 403 401 401
      GET /v1/dms/bob/messages/nothing/versions | 401 404 404 404 404 404 403 401 401
      PUT /v1/dms/bob/messages/nothing/reactions/👍 | 401 404 404 404 404 403 403 401 401
      DELETE /v1/dms/bob/messages/nothing/reactions/👍 | 401 404 404 404 404 403 403 401 401
      PUT /v1/dms/bob/messages/nothing/pin | 401 404 404 404 404 403 403 401 401
      DELETE /v1/dms/bob/messages/nothing/pin | 401 404 404 404 404 403 403 401 401
      PUT /v1/dms/bob/typing | 401 204 204 204 204 204 403 401 401
      DELETE /v1/dms/bob/messages/nothing | 401 404 404 404 404 404 403 401 401
      PUT /v1/dms/bob/read-marker {"index":1} | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{room}/star | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{room}/breakthrough | 401 200 200 200 200 200 403 401 401
      DELETE /v1/rooms/{room}/star | 401 200 200 200 200 200 403 401 401
      DELETE /v1/rooms/{room}/breakthrough | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{room}/notifications {"level":"all"} | 401 200 200 200 200 200 403 401 401
      POST /v1/rooms/{room}/audience {"text":"@here"} | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{room}/unread {"index":1} | 401 404 404 404 404 404 403 401 401
      PUT /v1/rooms/{room}/messages/{message}/saved | 401 200 200 200 200 200 403 401 401
      DELETE /v1/rooms/{room}/messages/{message}/saved | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{private}/star | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{private}/breakthrough | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{private}/star | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{private}/breakthrough | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{private}/notifications {"level":"all"} | 401 404 200 404 404 404 403 401 401
      POST /v1/rooms/{private}/audience {"text":"@here"} | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{private}/unread {"index":1} | 401 404 404 404 404 404 403 401 401
      PUT /v1/rooms/{private}/messages/{secret}/saved | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{private}/messages/{secret}/saved | 401 404 200 404 404 404 403 401 401
      PUT /v1/dms/bob/star | 401 200 200 200 200 200 403 401 401
      DELETE /v1/dms/bob/star | 401 200 200 200 200 200 403 401 401
      PUT /v1/dms/bob/notifications {"level":"all"} | 401 200 200 200 200 200 403 401 401
      POST /v1/dms/bob/audience {"text":"@here"} | 401 200 200 200 200 200 403 401 401
      PUT /v1/dms/bob/unread {"index":1} | 401 404 404 404 404 404 403 401 401
      PUT /v1/dms/bob/messages/nothing/saved | 401 404 404 404 404 404 403 401 401
      DELETE /v1/dms/bob/messages/nothing/saved | 401 404 404 404 404 404 403 401 401
      PUT /v1/rooms/{room}/members/me | 401 200 200 200 200 200 403 401 401
      DELETE /v1/rooms/{room}/members/me | 401 200 200 200 200 200 403 401 401
      GET /v1/rooms/{room}/messages/{message}/replies | 200 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{room}/messages/{message}/follow | 401 200 200 200 200 200 403 401 401
      DELETE /v1/rooms/{room}/messages/{message}/follow | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{room}/messages/{message}/read-marker {"index":1} | 401 200 200 200 200 200 403 401 401
      GET /v1/rooms/{private}/messages/{secret}/replies | 404 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{private}/messages/{secret}/follow | 401 404 200 404 404 404 403 401 401
      DELETE /v1/rooms/{private}/messages/{secret}/follow | 401 404 200 404 404 404 403 401 401
      PUT /v1/rooms/{private}/messages/{secret}/read-marker {"index":1} | 401 404 200 404 404 404 403 401 401
      GET /v1/dms/bob/messages/nothing/replies | 401 404 404 404 404 404 403 401 401
      PUT /v1/dms/bob/messages/nothing/follow | 401 404 404 404 404 404 403 401 401
      DELETE /v1/dms/bob/messages/nothing/follow | 401 404 404 404 404 404 403 401 401
      PUT /v1/dms/bob/messages/nothing/read-marker {"index":1} | 401 404 404 404 404 404 403 401 401
      GET /v1/threads | 401 200 200 200 200 200 403 401 401
      GET /v1/activity | 401 200 200 200 200 200 403 401 401
      PUT /v1/activity/1/read | 401 200 200 200 200 200 403 401 401
      GET /v1/saved | 401 200 200 200 200 200 403 401 401
      PUT /v1/read-markers {"index":1} | 401 200 200 200 200 200 403 401 401
      PUT /v1/rooms/{private}/members/me | 401 404 200 404 404 404 403 401 401
      PATCH /v1/rooms/{room} {"default":false} | 401 403 403 200 200 403 403 401 401
      GET /v1/messages/1 | 404 404 404 404 404 404 403 401 401
      GET /v1/unread | 401 200 200 200 200 200 403 401 401
      POST /v1/users/active | 401 204 204 204 204 204 403 401 401
      GET /v1/users/active | 200 200 200 200 200 200 403 401 401
      GET /v1/search?q=hello | 200 200 200 200 200 200 403 401 401
      GET /v1/people | 200 200 200 200 200 200 403 401 401
      PUT /v1/accounts/me/picture {"file":"nothing"} | 401 404 404 404 404 404 403 401 401
      DELETE /v1/accounts/{target}/picture | 401 403 403 200 200 403 403 401 401
      PUT /v1/accounts/me/display-name {"displayName":"Me"} | 401 200 200 200 200 200 403 401 401
      PUT /v1/accounts/{target}/display-name {"displayName":"Nice"} | 401 403 403 403 200 403 403 401 401
      DELETE /v1/accounts/{target}/display-name | 401 403 403 200 200 403 403 401 401
      PUT /v1/accounts/me/status {"text":"away"} | 401 200 200 200 200 403 403 401 401
      PUT /v1/accounts/{target}/status {"text":"away"} | 401 403 403 403 403 403 403 401 401
      DELETE /v1/accounts/{target}/status | 401 403 403 200 200 403 403 401 401
      PUT /v1/accounts/me/pause {"until":"soon"} | 401 400 400 400 400 400 403 401 401
      DELETE /v1/accounts/me/pause | 401 200 200 200 200 200 403 401 401
      PUT /v1/accounts/me/quiet-hours {"timeZone":"UTC"} | 401 200 200 200 200 200 403 401 401
      GET /v1/accounts/me/email | 401 404 404 404 404 404 403 401 401
      PUT /v1/accounts/me/email {"address":"a@example.org"} | 401 404 404 404 404 404 403 401 401
      DELETE /v1/accounts/me/email | 401 200 200 200 200 200 403 401 401
      GET /mail/guess | 404 404 404 404 404 404 404 404 404
      POST /mail/guess | 404 404 404 404 404 404 404 404 404
      DELETE /v1/accounts/me/quiet-hours | 401 200 200 200 200 200 403 401 401
      GET /v1/accounts/{target}/local-time | 401 200 200 200 200 200 403 401 401
      GET /v1/sso | 200 200 200 200 200 200 200 200 200
      POST /v1/sso/authorization {} | 404 404 404 404 404 404 404 404 404
      POST /v1/sso/session {} | 404 404 404 404 404 404 404 404 404
      GET /v1/sso/links | 401 403 403 403 200 403 403 401 401
      DELETE /v1/sso/links/{target} | 401 403 403 403 200 403 403 401 401
      GET /v1/accounts/me/totp | 401 200 200 200 200 200 403 401 401
      POST /v1/accounts/me/totp {} | 401 400 400 400 400 400 403 401 401
      PUT /v1/accounts/me/totp {"code":"123456"} | 401 409 409 409 409 409 403 401 401
      POST /v1/accounts/me/totp/recovery-codes {} | 401 400 400 400 400 400 403 401 401
      POST /v1/accounts/me/totp/removal {} | 401 400 400 400 400 400 403 401 401
      DELETE /v1/accounts/{target}/totp | 401 403 403 403 200 403 403 401 401
      GET /v1/accounts/{target}/holdings | 401 403 403 403 200 403 403 401 401
      GET /v1/accounts/{target}/preview?action=ban | 401 403 403 200 200 403 403 401 401
      DELETE /v1/accounts/{target}/sessions/1 | 401 403 403 403 200 403 403 401 401
      POST /v1/accounts/{target}/recovery | 401 401 401 401 401 401 401 401 401
      POST /v1/bots/nothing | 401 403 403 403 404 403 403 401 401
      PUT /v1/accounts/{target}/deactivation | 401 403 403 403 200 403 403 401 401
      DELETE /v1/accounts/{target}/deactivation | 401 403 403 403 200 403 403 401 401
      PATCH /v1/rooms/{room} {"posting":"some"} | 401 403 200 200 200 403 403 401 401
      PUT /v1/accounts/{target}/limited {"rooms":["{room}"]} | 401 403 403 403 200 403 403 401 401
      DELETE /v1/accounts/{target}/limited | 401 403 403 403 200 403 403 401 401
      GET /v1/accounts/{target}/limited | 401 403 403 403 200 403 403 401 401
      GET /v1/groups | 401 200 200 200 200 200 403 401 401
      PUT /v1/groups/{id} {"members":["{target}"]} | 401 403 403 200 200 403 403 401 401
      PATCH /v1/groups/{id} {"add":["{target}"]} | 401 403 403 404 404 403 403 401 401
      PUT /v1/groups/{id}/paging | 401 403 403 404 404 403 403 401 401
      DELETE /v1/groups/{id}/paging | 401 403 403 404 404 403 403 401 401
      GET /v1/pages | 401 200 200 200 200 200 403 401 401
      GET /v1/pages/history | 401 200 200 200 200 200 403 401 401
      POST /v1/pages/take {"pages":[1]} | 401 404 404 404 404 404 403 401 401
      DELETE /v1/groups/{id} | 401 403 403 404 404 403 403 401 401
      GET /v1/files | 401 403 403 200 200 403 403 401 401
      GET /v1/restrictions | 401 200 200 200 200 200 403 401 401
      PUT /v1/restrictions/{id} {"kind":"ban","account":"{target}","duration":"1h"} | 401 403 403 200 200 403 403 401 401
      PUT /v1/restrictions/{id} {"kind":"mute","account":"{target}","room":"{room}"} | 401 403 200 200 200 403 403 401 401
      PUT /v1/restrictions/{id} {"kind":"kick","guest":"someone"} | 401 403 403 200 200 403 403 401 401
      PUT /v1/restrictions/{id} {"kind":"ban","address":"10.9.0.0/16"} | 401 403 403 200 200 403 403 401 401
      DELETE /v1/restrictions/{id} | 401 403 403 200 200 403 403 401 401
      PUT /v1/reports/{id} {"room":"{room}","message":"{message}","reason":"spam"} | 401 201 201 201 201 201 403 401 401
      GET /v1/reports | 401 200 200 200 200 200 403 401 401
      DELETE /v1/reports/{id} | 401 403 403 200 200 403 403 401 401
      GET /v1/invitations | 401 403 403 200 200 403 403 401 401
      POST /v1/invitations {"uses":10,"expires":"7d"} | 401 403 403 201 201 403 403 401 401
      POST /v1/invitations/{id}/acceptance | 401 403 403 403 403 403 403 401 401
      DELETE /v1/invitations | 401 403 403 200 200 403 403 401 401
      DELETE /v1/invitations/{id} | 401 403 403 200 200 403 403 401 401
      POST /v1/bots {"name":"new{id}"} | 401 403 403 403 201 403 403 401 401
      GET /v1/hooks | 401 403 403 200 200 403 403 401 401
      POST /v1/hooks {"name":"hook{id}","room":"{room}"} | 401 403 403 201 201 403 403 401 401
      POST /v1/hooks {"name":"hook{id}","room":"{private}"} | 401 403 403 404 404 403 403 401 401
      POST /v1/hooks/nothing | 401 403 403 404 404 403 403 401 401
      PATCH /v1/hooks/nothing {"limited":true} | 401 403 403 404 404 403 403 401 401
      DELETE /v1/hooks/nothing | 401 403 403 404 404 403 403 401 401
      POST /v1/hooks/nothing/guess {"text":"hi"} | 404 404 404 404 404 404 404 404 404
      GET /v1/audit | 401 403 403 200 200 403 403 401 401
      """;

  /**
   * Requests that make a row of {@link #EXPECTED} change something. The last one stands for the
   * row; "..." is the row itself.
   */
  private static final String EFFECTIVE =
      """
      PUT /v1/rooms/{room}/pinning | PUT /v1/rooms/{room}/pinning {"restricted":true}
      POST /v1/rooms/{room}/restore | DELETE /v1/rooms/{room} | ...
      PATCH /v1/rooms/{room} {"default" | PATCH /v1/rooms/{room} {"default":true} | ...
      DELETE /v1/accounts/{target}/display-name | PUT /v1/accounts/{target}/display-name {"displayName":"Rude"} | ...
      DELETE /v1/accounts/{target}/status | as-target PUT /v1/accounts/me/status {"text":"rude"} | ...
      DELETE /v1/accounts/{target}/sessions | DELETE /v1/accounts/{target}/sessions/{session}
      DELETE /v1/accounts/{target}/deactivation | PUT /v1/accounts/{target}/deactivation | ...
      DELETE /v1/accounts/{target}/limited | PUT /v1/accounts/{target}/limited {"rooms":["{room}"]} | ...
      POST /v1/bots/ | POST /v1/bots {"name":"bot{id}"} | POST /v1/bots/bot{id}
      PATCH /v1/groups/ | PUT /v1/groups/{id} {"members":["bob"]} | ...
      PUT /v1/groups/{id}/paging | PUT /v1/groups/{id} {"members":["bob"]} | ...
      DELETE /v1/groups/ | PUT /v1/groups/{id} {"members":["bob"]} | PUT /v1/groups/{id}/paging | ...
      DELETE /v1/restrictions/ | PUT /v1/restrictions/{id} {"kind":"mute","account":"{target}"} | ...
      DELETE /v1/reports/ | PUT /v1/reports/{id} {"room":"{room}","message":"{message}"} | ...
      DELETE /v1/invitations | POST /v1/invitations {"uses":1} | DELETE /v1/invitations
      POST /v1/hooks {"name":"hook{id}","room":"{private}"} | as-rita PUT /v1/rooms/{private}/members/olga | ...
      POST /v1/hooks/ | POST /v1/hooks {"name":"hook{id}","room":"{room}"} | POST /v1/hooks/hook{id}
      PATCH /v1/hooks/ | POST /v1/hooks {"name":"hook{id}","room":"{room}","to":"http://127.0.0.1:1","word":"!go"} | PATCH /v1/hooks/hook{id} {"limited":true}
      DELETE /v1/hooks/ | POST /v1/hooks {"name":"hook{id}","room":"{room}"} | DELETE /v1/hooks/hook{id}
      POST /v1/imports/C{id}/end | PUT /v1/imports/C{id} {"room":"imported{id}"} | ...
      PATCH /v1/imports/ | PUT /v1/imports/C{id} {"room":"imported{id}"} | POST /v1/imports/C{id}/end | PATCH /v1/imports/C{id} {"archived":true}
      POST /v1/imports/slack/people | POST /v1/imports/slack/people {"people":[{"id":"slack.U1","account":"bob"}]}
      """;

  /** The rows of {@link #EXPECTED} that leave no entry here, and why. */
  private static final Map<String, String> EXEMPT =
      Map.of(
          "PUT /v1/imports/C{id} ",
          "nobody sees the room until the end of its import, which is audited",
          "POST /v1/imports/C{id}/messages",
          "a step of an import; the messages are marked as imported",
          "POST /v1/imports/slack/direct-messages",
          "an entry would tell moderators who writes to whom; the choice of accounts is audited",
          "POST /v1/mail/test",
          "changes nothing in the chat",
          "POST /v1/clock/confirm",
          "changes something only after a jump of the time, and is audited then",
          "DELETE /v1/sso/links/",
          "changes something only with a provider, and is audited then",
          "DELETE /v1/accounts/{target}/totp",
          "changes something only with a second factor, and is audited then");

  private final DescribedAnswers description = new DescribedAnswers();

  /** What is wrong with answers, by request. */
  private final Map<String, List<String>> mistakes = new TreeMap<>();

  private PopulatedChat chat;

  @BeforeEach
  void open() throws Exception {
    start("hooks.allowed-targets = [\"http://127.0.0.1:1\"]");
    chat = new PopulatedChat(node);
    for (String name : List.of("olga", "member", "rita", "mona", "muted", "banned", "out", "bob")) {
      chat.join(name);
    }
    chat.join("late", 10);
    chat.promote("mona", Role.MODERATOR);
    chat.restrict("muted", Restriction.Kind.MUTE);
    chat.restrict("banned", Restriction.Kind.BAN);
    chat.apply(new AccountCommand.LogOut(chat.session("out")));
    node.nowMillis += 60_000;
  }

  @Test
  void access_depends_on_role_room_and_restrictions() {
    List<String> unexpected = new ArrayList<>();
    for (String line : EXPECTED.lines().toList()) {
      String[] request = line.split(" \\| ")[0].strip().split(" ", 3);
      StringBuilder actual = new StringBuilder(String.join(" ", request)).append(" |");
      for (String person : PEOPLE) {
        actual.append(' ').append(status(person, request));
      }
      if (!line.strip().replaceAll(" +", " ").contentEquals(actual)) {
        unexpected.add(actual.toString());
      }
    }
    assertThat(unexpected).isEmpty();
    assertThat(mistakes).as("differs from openapi.yaml").isEmpty();
  }

  @Test
  void each_write_or_export_that_members_may_not_do_is_audited() {
    List<String> unaudited = new ArrayList<>();
    for (String line : EXPECTED.lines().toList()) {
      String row = line.split(" \\| ")[0];
      List<String> statuses = List.of(line.split(" \\| ")[1].split(" "));
      boolean isPrivilege =
          statuses.get(PEOPLE.indexOf("member")).equals("403")
              && !statuses.get(PEOPLE.indexOf("olga")).equals("403");
      if (isPrivilege
          && (!row.startsWith("GET") || row.endsWith("/export"))
          && EXEMPT.keySet().stream().noneMatch(row::startsWith)
          && !isAudited(row)) {
        unaudited.add(row);
      }
    }
    assertThat(unaudited).isEmpty();
  }

  private boolean isAudited(String row) {
    String steps =
        EFFECTIVE
            .lines()
            .map(line -> line.split(" \\| ", 2))
            .filter(line -> row.startsWith(line[0]))
            .map(line -> line[1].replace("...", row))
            .findFirst()
            .orElse(row);
    long before = 0;
    for (String step : filled(steps.replace("as-target", "as-{target}"), "olga").split(" \\| ")) {
      String[] parts = (step.startsWith("as-") ? step.substring(3) : "olga " + step).split(" ", 4);
      before = newestEntry().path("index").asLong();
      HttpFixture.Reply reply =
          chat.ask(parts[0], parts[1], parts[2], parts.length == 4 ? parts[3] : "");
      assertThat(reply.status()).as(step + ": " + reply.body()).isLessThan(300);
    }
    JsonNode entry = newestEntry();
    return entry.path("index").asLong() > before && entry.path("actor").asText().equals("olga");
  }

  private JsonNode newestEntry() {
    return chat.ask("olga", "GET", "/v1/audit?limit=1", "").json().path("entries").path(0);
  }

  /** Ignoring a misspelt parameter or field could do something else than the client wants. */
  @Test
  void unknown_parameters_and_fields_are_refused() {
    List<String> accepted = new ArrayList<>();
    for (String line : EXPECTED.lines().toList()) {
      String[] sides = line.split(" \\| ");
      String[] request = sides[0].strip().split(" ", 3);
      int allowed =
          IntStream.range(0, PEOPLE.size())
              .filter(i -> sides[1].split(" ")[i].startsWith("2"))
              .findFirst()
              .orElse(-1);
      if (allowed < 0) {
        continue;
      }
      String parameter = (request[1].contains("?") ? "&" : "?") + "unknown=1";
      List<String[]> wrong = new ArrayList<>();
      wrong.add(request.clone());
      wrong.getFirst()[1] += parameter;
      if (!request[0].equals("GET")) {
        String body = request.length == 3 ? request[2].replaceAll("}$", ",") : "{";
        wrong.add(new String[] {request[0], request[1], body + "\"unknown\":1}"});
      }
      for (String[] each : wrong) {
        if (status(PEOPLE.get(allowed), each) != 400) {
          accepted.add(String.join(" ", each));
        }
      }
    }
    assertThat(accepted).isEmpty();
  }

  /** The other routes need a password, the admin token or nothing. Other tests cover them. */
  @Test
  void every_route_is_listed() {
    List<String> missing = new ArrayList<>();
    String path = "";
    for (String line : OpenApiEndpoint.text().lines().toList()) {
      if (line.matches("  /.*:")) {
        path = line.strip().replace(":", "");
      } else if (line.matches("    (get|put|post|patch|delete):")) {
        String route = line.strip().replace(":", "").toUpperCase(Locale.ROOT) + " " + path;
        Pattern row = Pattern.compile(route.replaceAll("\\{\\w+}", "[^/ ]+") + "([ ?].*)?");
        if (EXPECTED.lines().noneMatch(expected -> row.matcher(expected.strip()).matches())) {
          missing.add(route);
        }
      }
    }
    assertThat(missing)
        .allMatch(
            route ->
                route.matches(
                    "GET /(started|live|v1/events)"
                        + "|.* /v1/(cluster/.*|accounts/me.*|session|files/.*)"));
  }

  /** Fills in a new room that Rita owns and in which Bob has posted. */
  private String filled(String all, String person) {
    String target = "target" + chat.id();
    String room = "room" + chat.id();
    String hidden = "hidden" + chat.id();
    chat.createRoom("rita", room);
    String secret = "";
    String session = "";
    String message = chat.post("bob", room, "hello");
    if (all.contains("{private}")) {
      chat.createPrivateRoom("rita", hidden);
      secret = chat.post("rita", hidden, "hello");
    }
    if (all.contains("{target}")) {
      chat.join(target);
      session = Long.toString(chat.session(target).session());
    }
    return all.replace("{room}", room)
        .replace("{private}", hidden)
        .replace("{target}", target)
        .replace("{message}", message)
        .replace("{secret}", secret)
        .replace("{session}", session)
        .replace("👍", "%F0%9F%91%8D")
        .replace("{me}", person)
        .replace("{id}", chat.id());
  }

  private int status(String person, String[] request) {
    String filled = filled(String.join(" ", request), person);
    String[] parts = filled.split(" ", 3);
    HttpFixture.Reply reply =
        chat.ask(person, parts[0], parts[1], parts.length == 3 ? parts[2] : "");
    if (reply.status() < 300) {
      List<String> wrong = description.mistakes(parts[0], parts[1], reply);
      if (!wrong.isEmpty()) {
        mistakes.put(request[0] + " " + request[1], wrong);
      }
    }
    return reply.status();
  }
}
