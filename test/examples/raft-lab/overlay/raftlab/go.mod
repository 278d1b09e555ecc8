module raftlab

go 1.19
