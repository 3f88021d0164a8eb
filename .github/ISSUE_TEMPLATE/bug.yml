name: Something doesn't work
description: Report a bug. For a vulnerability, read SECURITY.md instead.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Issues are public. Leave out names, grades, tokens and anything else about your students.
  - type: textarea
    id: steps
    attributes:
      label: What did you do?
      description: If it also happens in the demo school (`npm start`), give the steps there.
    validations:
      required: true
  - type: textarea
    id: outcome
    attributes:
      label: What happened, and what did you expect?
      description: If an error showed a request id, add the log lines with that id.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `lyceum --version`.
    validations:
      required: true
  - type: dropdown
    id: size
    attributes:
      label: How does the school run?
      options: [One node, Several nodes with Raft, Nodes on PostgreSQL, I don't know]
  - type: textarea
    id: doctor
    attributes:
      label: The output of `lyceum doctor`, if you run the school
      render: text
