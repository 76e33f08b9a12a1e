# Sourced by the sequencer's launcher and by the image's entry point. Sets $tuning to what a sequencer adds to
# jvm.options. See doc/contributing/benchmarking.md#jvm-flags.

# A large initial heap keeps transactions in the young generation until they are decided.
tuning=-XX:InitialRAMPercentage=50
if grep -qsE '\[(always|madvise)]' /sys/kernel/mm/transparent_hugepage/enabled; then
  tuning="$tuning -XX:+UseTransparentHugePages"
fi

# The compilers start early, for the code that runs only once in each view.
tuning="$tuning -XX:Tier0InvokeNotifyFreqLog=5 -XX:Tier3InvocationThreshold=60 -XX:Tier3MinInvocationThreshold=30
  -XX:Tier3InvokeNotifyFreqLog=8 -XX:Tier4InvocationThreshold=2000 -XX:Tier4LoadFeedback=100"

# The ciphers of the mesh are slow until they are optimized, so they go first.
tuning="$tuning -XX:CompileCommand=quiet"
for cipher in GHASH GCTR CounterMode; do
  tuning="$tuning -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.$cipher::*,0.005"
done
