#!/bin/sh
# Runs a 10,000-run fuzzing campaign as a Slurm array with ten shards. Submit it from a directory where
# `npx --no-install fieldbook` works, with the system and its options:
#   sbatch campaign.slurm raft --faults pause,partition
#SBATCH --job-name=campaign
#SBATCH --array=0-9
#SBATCH --cpus-per-task=2
#SBATCH --mem=1G
#SBATCH --time=04:00:00
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --output=campaign-%a.log

runs=${RUNS:-1000} # per shard

mkdir -p parts
npx --no-install fieldbook campaign "$@" --from $((SLURM_ARRAY_TASK_ID * runs + 1)) --runs $runs \
  --threads "$SLURM_CPUS_PER_TASK" --checkpoint "parts/$SLURM_ARRAY_TASK_ID.json"
# Exit code 1 means a run found a violation, but the shard still completed.
test $? -le 1
