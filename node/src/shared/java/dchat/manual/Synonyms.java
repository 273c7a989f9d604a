package dchat.manual;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The other words that a question's word also finds. */
final class Synonyms {
  /** Groups of words that mean about the same in a chat, or on its servers. */
  private static final String GROUPS =
      """
      myself yourself, room channel, dm dms direct pm, message post, name nickname username nick,
      person people user someone somebody colleague coworker employee teammate staff,
      everyone everybody all, admin administrator owner moderator, guest external customer,
      delete erase remove wipe purge, delete unsend undo, restore undelete recover, create make new,
      change edit modify update, edit correct typo, search find look, show see view list,
      picture photo image screenshot, avatar profile, file attachment document pdf,
      upload attach send sent, upload share, download save, save bookmark, star favourite favorite,
      emoji emoticon smiley, reply answer respond, mention tag ping,
      notify ping alert, sound bell beep noise, mute silence, pause snooze disturb,
      block ignore, ban kick block, report abuse harass harassment, spam spammer abuse, night weekend evening,
      status away holiday vacation, theme colour color appearance, gray grey, font zoom,
      phone mobile iphone android smartphone, computer laptop desktop device, mac macos,
      key shortcut hotkey keyboard, terminal tui cli console, quit exit close, line multiline newline, leave left,
      forget forgot forgotten, lose lost, write wrote, see saw seen, older old, keep kept, private privately,
      offline wifi internet, disconnect reconnect drop, language translate, email mail,
      register signup registration, invite invitation, deactivate offboard suspend disable,
      disable off, require force enforce mandatory, restrict limit prevent,
      max maximum limit, large big size, test check verify, minimum least, increase raise, acknowledge ack take, rotation shift rota,
      node server machine host, stop shutdown, restart reboot, upgrade update, move migrate,
      install setup deploy, setting config configure configuration, folder directory,
      fail failure crash died dead die broken down, damaged corrupt corrupted, problem trouble,
      slow lag laggy latency, health healthy healthcheck, memory ram oom, core cpu, disk storage,
      hardware requirements specs, certificate cert, tls ssl https, dns domain hostname,
      postgresql postgres, kubernetes k8s, container docker podman, 2fa mfa totp authenticator,
      sso oidc openid oauth okta, entra azure, bot chatbot, webhook integration,
      retention expire, automatically auto, gdpr privacy, permission rights privilege, secure security,
      monitor metrics prometheus, downgrade rollback, license licence price cost,
      centre center datacenter, malware virus antivirus, jvm java, strike strikethrough, leader leadership master primary, owner ownership
      """;

  private final Map<String, Set<String>> byStem = new HashMap<>();

  Synonyms(Stems stems) {
    for (String words : GROUPS.split(",")) {
      Set<String> group = stems.of(words);
      group.forEach(stem -> byStem.computeIfAbsent(stem, key -> new HashSet<>()).addAll(group));
    }
  }

  /** Returns the stem and those of its synonyms. */
  Set<String> of(String stem) {
    return byStem.getOrDefault(stem, Set.of(stem));
  }
}
