# Rewrites what "dchat setup" says about the Debian package for a container. For sed -E.

# The container starts the node, and makes the backups.
/^Configured\. Start the node/,+3d
s/ Restart it now\.//
/(^Missing|^Not copied): nightly backups/d
/^ +sudo dchat setup --backups/d

s/sudo dchat setup --join/docker compose run --rm dchat setup --join/
s/sudo (DCHAT_\w+=\w+) dchat/docker compose run --rm -e \1 dchat/
s/sudo dchat/docker compose exec dchat dchat/g
s/sudo systemctl stop dchat/docker compose stop/
s/,? (and run|Run) this (again )?with sudo/ Check the volume's owner and free space/
s/Run the same command on the other machines.*/Make the same change on any other hosts./
s/Root can find it in/It is also in/

# The link, which is also where the proxy's host should keep its copy of ca.pem.
s,/var/lib/dchat/config,/etc/dchat,g
s/(Put these lines into \S+) on [0-9./]+,/\1 on the proxy's host,/
s,If that runs on another machine. copy (\S+) there\.,Copy \1 to its host: docker compose cp dchat:\1 \1,
s/(  300  A  )127\.0\.0\.1$/\1<this host's public address>/

s/^(dchat setup: )--id can't change/\1DCHAT_ID in .env can't change/
s/another name with --id/another DCHAT_ID in .env/
s/Leave out https:.. and the port\./Correct DCHAT_PUBLIC_HOST in .env./
