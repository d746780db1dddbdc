# Restores a backup in the first pod, as a cluster of one that the other pods join:
# restore VOLUME FILE NAMESPACE
#
# A marker next to the backup makes this happen once. Otherwise the first pod would restore a second
# cluster whenever it loses its volume.
set -eu
marker=$1/.restored-$3-$POD_NAME-$BALSA_CLUSTER_NAME
if [ "${POD_NAME##*-}" != 0 ] || [ -e "$BALSA_NODE_DATA_DIR/FORMAT" ]; then
  exit 0
elif [ -e "$marker" ]; then
  echo "The cluster $BALSA_CLUSTER_NAME was restored before, so this member waits to join it." \
    'To restore again, set another clusterName.'
  exit 0
fi
# Fails before the restore if the volume is read-only.
touch "$marker.new"
balsa snapshot restore "$1/$2"
mv "$marker.new" "$marker"
sync "$1"
