name: Something is missing
description: Tell us what you couldn't do.
labels: [idea]
body:
  - type: dropdown
    id: role
    attributes:
      label: You are
      options: [A student, An instructor, An admin, A developer, Someone else]
  - type: textarea
    id: need
    attributes:
      label: What were you trying to do?
      description: The situation helps us more than a solution.
    validations:
      required: true
  - type: textarea
    id: today
    attributes:
      label: How do you do it today?
      description: If another system does it well, tell us which.
