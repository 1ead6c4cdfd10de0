name: Something went wrong
description: A lesson, a page or a phone didn't do what it should.
labels: [bug]
body:
  - type: textarea
    id: happened
    attributes:
      label: What happened?
      description: What did you do, what did you expect, and what did you see? Please leave out students' names.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: The report from your lesson
      description: >-
        On the teacher's page, open ‘Class’ and press ‘Save a report’ before you close or reload the page. Paste the text
        here. It lists browsers, links, sleeps and errors, and has no names or addresses. We only test with emulated
        phones, so this is how we learn what real ones do.
      render: text
  - type: input
    id: network
    attributes:
      label: Where did it run?
      description: The size of the class, the kind of network, and how you started Netsplit.
      placeholder: 28 students, the school's Wi-Fi, npm start on a laptop
