#!/bin/sh
# nightly-backup.sh FOLDER PROGRAM: creates a backup, and keeps the newest $BACKUPS_KEPT. Other files in the folder stay.
set -eu
cd "$1"
if ! [ "$BACKUPS_KEPT" -ge 1 ]; then
  echo "BACKUPS_KEPT must be 1 or more." >&2
  exit 78
fi

# Left over if the machine went down during a backup.
rm -f nightly-*.backup.part
name=nightly-$(date -u +%Y-%m-%dT%H-%M-%S).backup
# A failure ends the script here, so failed nights never cost a good backup.
"$2" backup "$name"
ln -sf "$name" latest.backup
# The new one stays, even if a wrong clock makes it look like the oldest.
ls -r nightly-*.backup | grep -vxF "$name" | tail -n "+$BACKUPS_KEPT" | while read -r old; do rm -v "$old"; done
