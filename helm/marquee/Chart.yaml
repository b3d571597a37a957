apiVersion: v2
name: marquee
description: Cinema tickets, sold in several regions at once
type: application
version: 0.4.0
appVersion: "0.4.0"
kubeVersion: ">=1.30.0-0"
keywords: [tickets, cinema, multi-region]
