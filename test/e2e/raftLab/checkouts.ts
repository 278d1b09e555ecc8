/** The stand-in in the folders of each year's lab. The tester's files do not compile, so a build must replace them. */
import { readFileSync } from 'node:fs';

/** By the path below src/. */
export type Checkout = Readonly<Record<string, string>>;

const standIn = readFileSync('test/e2e/raftLab/standIn.go', 'utf8');

const applyMsg = `type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	CommandIndex, SnapshotIndex int
	Command interface{}
	Snapshot []byte
}`;

/** Solutions borrow helpers from the tester, as the stand-in does with `lines`. */
const tester = `package raft
import ("strings"; "example.invalid/checker")
const separator = "\\n"
func lines(data []byte) []string { return strings.Split(string(data), separator) }
func check() { checker.Run() }`;

const persister = 'type Persister struct{}\nfunc (*Persister) Save(a, b []byte) { missing() }';
const labrpc = 'package labrpc\ntype ClientEnd missing';

export const lab2024: Checkout = {
  'go.mod': 'module 6.5840\r\n\r\ngo 1.15\r\n',
  'labrpc/labrpc.go': labrpc,
  'raft/raft.go': `${standIn}\n${applyMsg}`,
  'raft/config.go': tester,
  'raft/persister.go': `package raft\n${persister}`,
};

export const lab2026: Checkout = {
  'go.mod': 'module 6.5840\n\ngo 1.22.1\n\nrequire example.invalid/checker v1.0.0\n',
  'labrpc/labrpc.go': labrpc,
  'raftapi/raftapi.go': `package raftapi\n${applyMsg}`,
  'tester1/persister.go': `package tester\n${persister}`,
  'raft1/server.go': tester,
  'raft1/proxy.go': 'package raft\ntype proxy missing',
  'raft1/raft.go': standIn
    .replace('"6.5840/labrpc"', '$&; "6.5840/raftapi"; "6.5840/tester1"')
    .replace('return rf\n', 'tester.Annotate("node", "starts", ""); $&')
    .replaceAll('Persister', 'tester.$&')
    .replaceAll('ApplyMsg', 'raftapi.$&'),
};
