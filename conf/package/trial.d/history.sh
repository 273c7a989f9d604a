# shellcheck shell=bash
# The life of one cluster. Each step starts from what the previous one has left.

OWNER='{"name":"ann","password":"correct horse"}'

run_history() {
  install_previous_release
  add_sign_on_and_backups
  upgrade
  replace_admin_token
  make_mistakes
  replace_server
  wipe_first_disk
  lose_two_servers
  lose_all_servers
  fail_backups
  uninstall
  install_afresh
  crash_node
  fail_upgrade
}

install_previous_release() {
  local i
  step 'Install the previous release on three servers, with ACME'
  for i in 1 2 3; do new_server "$i" previous; done
  manual install/debian 1 'sudo dchat setup --address 203.0.113.10 --name chat.example.org --acme' --acme "$(acme_options)"
  create_records
  for i in 2 3; do
    on "$i" "$(join_command 1)"
    create_records
  done
  check_names 1 2 3

  manual install/debian 1 'sudo dchat invite'
  fetch 1 "$CHAT/v1/accounts" --output /dev/null --json "$(registration)"
  keep_session ann 1 /v1/session "$OWNER"
  manual integrate/webhooks 1 'dchat hook add alerts --room ops' ops general
  grep -om 1 'https://[^ ]*/v1/hooks/[^ ]*' "$WORK/output" > "$WORK/hook-url"
  post 1 'the first message'
  check_members 1 2 3
  check_incoming_webhook 1 2 3
  check_messages 1 2 3
}

add_sign_on_and_backups() {
  local i
  step 'Add single sign-on, an outgoing webhook and backups'
  for i in 3 2 1; do
    manual install/package-tasks "$i" 'sudo dchat setup --backups /mnt/backups/dchat'
    add_settings "$i"
  done
  manual admin/single-sign-on 1 'dchat policy set sso.name=Example sso.admit-domains=example.org'
  manual integrate/webhooks 1 "dchat hook add deploy --room ops --to https://ci.example.org/deploy --on '!deploy'" \
    ops general https http
  check_everything 1 2 3
}

upgrade() {
  local i
  step 'Upgrade one server after the other'
  for i in 3 2 1; do
    manual operate/upgrade "$i" 'sudo apt install ./dchat_NEWER_*.deb' 'dchat_NEWER_*' share/new
    answers 200 fetch "$i" "$CHAT/ready"
    post "$i" "server$i is upgraded"
  done
  check_everything 2 1 3
}

replace_admin_token() {
  local i
  step 'Replace the admin token'
  cp "$WORK/admin.token" "$WORK/revoked.token"
  openssl rand -hex 24 > "$WORK/share/admin-token"
  chmod 600 "$WORK/share/admin-token"
  for i in 1 2 3; do on "$i" 'cat share/admin-token > /etc/dchat/admin-token'; done
  for i in 1 2 3; do await answers 401 as revoked "$i" /v1/cluster/health; done
  check_everything 2 1 3
}

make_mistakes() {
  local join
  step 'Make the usual mistakes on a new server'
  new_server 4 new
  refused 4 "$(join_command 1)" 'admin token has been replaced'
  join=$(join_with_token 1)
  refused 4 "${join/? --name/ --name}" 'incomplete or mistyped'
  refused 4 'sudo dchat setup --address 203.0.113.99' "isn't an address of this machine"
  refused 4 "$join --id server3" 'is already a member'
  refused 4 "$join --replace sever2" "isn't a member"
  refused 4 "$join --replace server2" 'is still running'
  refused 4 "$join --data /data" '/var/lib/dchat only'
  refused 4 "${join/dchat setup/faketime -f -60m dchat setup}" 'minutes behind'
  inside 4 'systemd-run --quiet --unit=other --socket-property=ListenStream=443 cat'
  refused 4 "$join" 'Port 443 is in use'
  inside 4 'systemctl stop other.socket; mount -t tmpfs -o size=50m tmpfs /var/lib/dchat'
  refused 4 "$join" 'MiB left'
  inside 4 'umount /var/lib/dchat'

  step "Trust a CA through the system's Java trust store"
  fails 4 "dchat cluster ready --node $CHAT --timeout 5s" 'unknown CA'
  mkdir "$WORK/server4/root/etc/ssl/certs/java"
  keytool -importcert -noprompt -file "$WORK/public-ca.pem" -storetype JKS -storepass changeit \
    -keystore "$WORK/server4/root/etc/ssl/certs/java/cacerts"
  on 4 "dchat cluster ready --node $CHAT --timeout 5m"
  inside 4 'rm -r /etc/ssl/certs/java'
}

replace_server() {
  step 'Lose the leader, and replace it'
  cut_power 2
  delete_records 2
  post 1 'server2 is lost'
  on 4 "$(join_with_token 1) --replace server2"
  create_records
  check_everything 4 1 3
  answers 401 as revoked 4 /v1/cluster/health
}

wipe_first_disk() {
  step 'Cut all power. The first server comes back before the others, with an empty disk'
  cut_power 1 3 4
  find "$WORK/server1/root/var/lib/dchat" -mindepth 1 -delete
  boot 1
  await fetch 1 "$CHAT/live" --insecure
  # Several election timeouts, in which it must not bootstrap a new chat.
  fails 1 'dchat cluster ready --timeout 12s' "isn't ready"
  answers 503 as ann 1 /v1/sessions --insecure
  answers 503 fetch 1 "$(< "$WORK/hook-url")" --insecure --data 'too early'
  boot 3
  boot 4
  check_everything 1 3 4
}

lose_two_servers() {
  step 'Lose two servers, and restore from the survivor'
  post 3 'in no nightly backup, but on the survivor'
  check_messages 3
  cut_power 1 4
  manual operate/restore 3 'sudo dchat backup --local chat.backup'
  manual operate/restore 3 'sudo dchat setup --restore chat.backup --keep-tokens'
  delete_records 1 4
  on 3 'ls -d /var/lib/dchat/server3.before-*/*'
  sign_in_after_restore 3
  add_server 5 3

  step 'One of the lost servers returns with the old cluster, and joins the new one'
  boot 1
  on 1 "$(join_command 3) --start-over"
  create_records
  check_everything 5 3 1
  ! backup_files -name '*.backup' | grep . || fail 'the upgrade or the restore has changed the kind of backup'

  step 'Switch to full backups, and back'
  on 5 'echo DCHAT_BACKUP_OPTIONS=--incremental=false >> /etc/default/dchat'
  check_backups 5
  grep -q '[.]backup$' "$WORK/last-backup" || fail 'the switch to full backups has no effect'
  on 5 'sed -i s/--incremental=false/--incremental/ /etc/default/dchat'
  check_backups 5
  grep -q '[.]incremental$' "$WORK/last-backup" || fail 'the switch to incremental backups has no effect'
}

lose_all_servers() {
  step 'Lose all servers, and restore the last backup'
  post 3 'in no backup, so this is lost'
  cp "$WORK/messages-in-backup" "$WORK/messages"
  cut_power 1 3 5
  delete_records 1 3 5
  new_server 6 new
  # The folder also has the backups from before the first restore.
  refused 6 'sudo dchat setup --restore /mnt/backups/dchat' "$(< "$WORK/last-backup")"
  manual operate/restore 6 "sudo dchat setup --restore /mnt/backups/dchat --keep-tokens --backups /mnt/backups/dchat \
--address 203.0.113.20 --name chat.example.org --acme" \
    ' --keep' "/$(< "$WORK/last-backup") --keep" 203.0.113.20 "$(address 6)" --acme "$(acme_options)"
  printed 'single sign-on'
  create_records
  add_settings 6
  sign_in_after_restore 6
  add_server 7 6
  add_server 8 6
  check_everything 7 6 8
  grep -q '[.]incremental$' "$WORK/last-backup" || fail 'a new server makes full backups'
}

fail_backups() {
  step 'The timer fires while the backup disk is missing'
  inside 8 'cd /etc/systemd/system
    mkdir dchat-backup.timer.d dchat-nightly-backup.service.d
    printf "[Timer]\nOnActiveSec=1\nRandomizedDelaySec=0\nAccuracySec=1\n" > dchat-backup.timer.d/trial.conf
    printf "[Service]\nRestartSec=10\n" > dchat-nightly-backup.service.d/trial.conf
    mount -t tmpfs tmpfs /mnt/backups/dchat
    systemctl daemon-reload'
  await inside 8 'journalctl --unit=dchat-backup | grep "is missing"'
  fails 8 'sudo systemctl start dchat-backup' 'failed'
  touch "$WORK/disk-is-back"
  on 8 'diff /dev/null <(ls -A /mnt/backups/dchat); umount /mnt/backups/dchat'
  await inside 8 'systemctl show --property=ActiveState dchat-nightly-backup | grep =inactive'
  backup_files -newer "$WORK/disk-is-back" -printf 'ok: the retry has made %f\n' | grep .
  inside 8 'rm -r /etc/systemd/system/{dchat-backup.timer,dchat-nightly-backup.service}.d; systemctl daemon-reload'

  step 'Back up while the node restarts, and without a folder'
  on 8 'sudo systemctl restart dchat; sudo systemctl start dchat-backup'
  manual operate/backup 8 'dchat backup --check /var/backups/dchat' /var /mnt
  manual install/package-tasks 8 'sudo dchat setup --backups off'
  fails 8 'sudo systemctl start dchat-backup' 'failed'
  await inside 8 'journalctl --unit=dchat-backup | grep "no backup folder"'
  on 8 'sudo systemctl start dchat-nightly-backup'
}

uninstall() {
  step 'Remove a server, purge its package, and make a backup from what is left'
  delete_records 8
  manual install/package-tasks 6 'sudo dchat cluster remove server3' server3 server8
  check_members 7 6
  manual install/package-tasks 8 'sudo apt purge dchat'
  printed 'kept its data in /var/lib/dchat'
  on 8 'test ! -e /etc/dchat; test ! -e /usr/lib/dchat; stat --format=%U /var/lib/dchat/server8 | grep -x dchat'
  install_package 8 new
  manual install/package-tasks 8 \
    'sudo systemd-run -u dchat-old --uid dchat dchat node --id server3 --data /var/lib/dchat/server3 --cluster-name chat' \
    server3 server8 'name chat' "name $(as ann 6 /v1/cluster | jq -r .cluster)"
  cut_power 6 7
  manual install/package-tasks 8 'sudo dchat backup --local --retry-for 5m chat.backup'
  manual install/package-tasks 8 'sudo systemctl stop dchat-old'
  on 8 'dchat backup --check chat.backup'
  cut_power 8
}

install_afresh() {
  step 'Purge an unused package, then start a new chat without a DNS name'
  new_server 9 new
  on 9 'sudo apt purge dchat; test ! -e /var/lib/dchat; ! getent passwd dchat'
  install_package 9 new
  on 9 'sudo dchat setup'
  on 9 'sudo dchat invite'
  on 9 "curl -sSf --cacert /etc/dchat/ca.pem https://$(address 9):9000/v1/accounts -o /dev/null --json '$(registration)'"
  on 9 'echo correct horse | dchat login ann; dchat send general hello; dchat tail --all --no-follow | grep hello'
}

crash_node() {
  step 'The node dies of a fatal error, and comes back by itself'
  make_agent
  # The node may end before it has answered jcmd.
  on 9 "/usr/lib/dchat/runtime/bin/jcmd $(service_property 9 MainPID) JVMTI.agent_load /srv/share/agent.jar || true"
  await has_restarted 9 1
  await inside 9 'journalctl --unit=dchat --output=cat | grep "The node crashed: java.lang.StackOverflowError"'
  await inside 9 'journalctl --unit=dchat --output=cat | grep "code=exited, status=1/"'
  on 9 'dchat cluster ready --timeout 5m'

  step 'It comes back after any other exit, too'
  on 9 'systemctl kill dchat'
  await has_restarted 9 2
  on 9 'dchat cluster ready --timeout 5m; dchat tail --all --no-follow | grep hello'
  [ "$(service_property 9 StartLimitIntervalUSec)" = 0 ] || fail 'systemd may give up on the node'
}

fail_upgrade() {
  step "An upgrade fails if the node doesn't come back"
  on 9 'echo "dchat.http.port = none" >> /etc/dchat/dchat.conf'
  fails 9 'sudo DCHAT_UPGRADE_TIMEOUT=3s apt reinstall ./share/new.deb' "Don't upgrade another server yet"
  await inside 9 'systemctl is-failed dchat'
  [ "$(service_property 9 ExecMainStatus)" = 2 ] || fail 'a wrong setting should give exit code 2'
  on 9 'sed -i /=.none/d /etc/dchat/dchat.conf'
  manual operate/upgrade 9 'sudo systemctl restart dchat && sudo dchat cluster ready --timeout 5m'
  manual operate/upgrade 9 'sudo dpkg --configure dchat'
  on 9 'dchat tail --all --no-follow | grep hello'
}

# --- What several steps do

# new_server MACHINE new|previous
new_server() {
  boot "$1"
  install_package "$1" "$2"
}

# add_server MACHINE MEMBER
add_server() {
  new_server "$1" new
  on "$1" "$(join_command "$2")"
  create_records
}

# Prints the owner's registration, with the invitation that the last command has printed.
registration() {
  jq -c --arg code "$(grep -oP 'invite=\K\S+' "$WORK/output")" '.invitation = $code' <<< "$OWNER"
}

# Makes share/agent.jar, which overflows the stack of a Pekko thread in the JVM that loads it.
make_agent() {
  local class=dchat.process.StackOverflowAgent
  javac -d "$WORK/agent" "$PARTS/../../../node/src/test/java/${class//.//}.java"
  echo "Agent-Class: $class" > "$WORK/agent.mf"
  jar --create --file "$WORK/share/agent.jar" --manifest "$WORK/agent.mf" -C "$WORK/agent" .
  chmod 644 "$WORK/share/agent.jar"
}

# service_property MACHINE NAME
service_property() {
  inside "$1" "systemctl show --property=$2 --value dchat"
}

# has_restarted MACHINE TIMES
has_restarted() {
  [ "$(service_property "$1" NRestarts)" = "$2" ]
}

join_command() {
  inside "$1" 'cat /etc/dchat/join-command'
}

join_with_token() {
  join_command "$1" | sed 's|^sudo|& DCHAT_ADMIN_TOKEN_FILE=share/admin-token|'
}

# refused MACHINE COMMAND TEXT: the command must fail with this text, and leave nothing behind.
refused() {
  fails "$@"
  inside "$1" 'test ! -e /etc/dchat; diff /dev/null <(ls -A /var/lib/dchat)' || fail 'it has left files behind'
}

# Configures single sign-on and the webhook's target on machine $1.
add_settings() {
  on "$1" 'install -g dchat -m 640 share/oidc-secret share/services.pem /etc/dchat
cat >> /etc/dchat/dchat.conf << END
dchat.accounts.oidc {
  issuer = "https://login.example.org"
  client-id = dchat
  client-secret-file = /etc/dchat/oidc-secret
  ca-file = /etc/dchat/services.pem
  check-every = 5 s
}
dchat.http.hooks.allowed-targets = ["http://ci.example.org"]
END'
  manual install/package-tasks "$1" 'sudo systemctl restart dchat'
  await fetch "$1" "$CHAT/ready"
}

sign_in_after_restore() {
  await fetch "$1" "$CHAT/ready"
  answers 401 as ann "$1" /v1/sessions
  keep_session ann "$1" /v1/session "$OWNER"
}
