# shellcheck shell=bash
# Runs the demo of both packages as an ordinary user.

# Runs a command on the first machine as the user ann, in her home folder.
as_ann() {
  inside 1 "cd /home/ann && runuser --user ann -- bash -c $(printf %q "$1")"
}

# demo DCHAT: chats in the demo that this command starts, before and after its leader is killed.
demo() {
  as_ann "$1 --version && $1 manual operate/repair | grep '^# '"
  as_ann "tmux new-session -d -x 120 -y 30 '$1 demo --name ann'"
  await as_ann 'curl -sf http://127.0.0.1:9000/ready'
  as_ann "curl -sf http://127.0.0.1:9000/help/using/browser.html | grep '<h1'"
  as_ann "tmux send-keys 'before the kill' Enter '/kill leader' Enter"
  await as_ann "tmux capture-pane -p | grep 'killed node., the leader'"
  as_ann "tmux send-keys 'after the kill' Enter"
  # The screen also shows messages that aren't stored yet.
  await as_ann "$1 tail --all --no-follow | grep 'after the kill'"
  as_ann "tmux capture-pane -p | grep '[a-z]' && $1 tail --all --no-follow | grep 'before the kill'"
  as_ann 'tmux kill-server'
  await as_ann '! pgrep -u ann java'
}

# try_demos PORTABLE.tar.gz JAVA
try_demos() {
  boot 1 --bind-ro="$(realpath "$1"):/srv/portable.tar.gz" --bind-ro="$(realpath "$2"):/opt/java"
  inside 1 'useradd --create-home --shell /bin/bash ann'

  step 'The portable archive, without Java and then with it'
  as_ann 'mkdir "my dchat" && tar -xf /srv/portable.tar.gz --strip-components=1 -C "my dchat" &&
    ln -s "my dchat/bin/dchat" portable && cd "my dchat" && sha256sum --check --quiet SHA256SUMS'
  as_ann './portable demo 2>&1 | grep "no Java was found"'
  inside 1 'ln -s /opt/java/bin/java /usr/bin/java'
  demo ./portable

  step 'The Debian package, without any other Java'
  inside 1 'rm /usr/bin/java'
  install_package 1 new
  on 1 'ls /usr/share/doc/dchat /usr/share/doc/dchat/node/docs/README.md'
  demo dchat
}
