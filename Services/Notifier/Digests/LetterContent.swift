import Directory
import Events
import Foundation
import Kernel
import Web

/// What a guardian's letter tells, in ready words: both forms of the letter show it, and the cabinet when it is read again.
struct LetterContent: Sendable, Codable {
    struct Line: Sendable, Codable {
        enum Tone: String, Sendable, Codable { case plain, alarm, good }

        let time: String?
        let line: String
        let value: String
        let note: String?
        /// Of the value.
        let tone: Tone
        /// Whom a line for staff names.
        var childID: UUID?
    }

    /// Lines that belong together, with what they are: «Marks».
    struct Group: Sendable, Codable {
        let title: String
        let lines: [Line]
    }

    struct Kid: Sendable, Codable {
        let childID: UUID
        /// What the reader might know when it was written.
        let sharing: Sharing
        let childName: String
        let className: String?
        let status: String
        let accent: Accent
        let balance: String?
        let balanceNote: String
        let isAlarm: Bool
        /// What asks for somebody first, then marks by subject, then the day as it went.
        let groups: [Group]
        let homeworkTitle: String?
        let homework: String
        /// Worksheets and the like; nil in letters from before they were told of.
        let files: [File]?
        /// The line of the day, or the week day by day, as mail programs can show it; it is not kept.
        var table = ""

        private enum CodingKeys: CodingKey {
            case childID, sharing, childName, className, status, accent, balance, balanceNote, isAlarm, groups, homeworkTitle, homework,
                files
        }
    }

    /// A file of the homework, by the name that its teacher gave it.
    struct File: Sendable, Codable, Equatable {
        let name: String
        /// In the cabinet.
        let path: String
    }

    /// What the school announced, in full.
    struct Announced: Sendable, Codable, Equatable {
        let title: String
        let time: String
        let text: String
        /// In the cabinet.
        let path: String
        let asksConfirmation: Bool
    }

    var subject: String
    let heading: String
    var preview: String
    var kids: [Kid]
    /// Who comes and goes where the reader works.
    var staff: [Line]
    /// Nil in letters from before it was told.
    var announced: [Announced]?
    let school: String
    /// Why it comes: «the evening letter, 19:00».
    let occasion: String
    /// How many notices it tells of.
    let count: Int

    /// Nil when there is nothing to tell.
    init?(for guardian: DueGuardian, from material: LetterMaterial, now: Date, _ words: Words) {
        let (choice, day) = (guardian.choice, guardian.day)
        let children = material.children(of: guardian.personID).filter { guardian.hears(of: $0.record.schoolID) }
        var kids: [Kid] = []
        var count = 0
        for child in children {
            let changed = material.changed(of: child, since: guardian.since)
            guard !changed.isEmpty else { continue }
            let story = ChildDay(child.record, for: child.sharing, at: now, from: material.day)
            // Each child's day is told by the clock of its own school.
            let own = Words(catalogue: words.catalogue, language: words.language, zone: story.zone)
            kids.append(Kid(story, changed, isWeekly: choice.rhythm == .weekly, own))
            count += changed.count
        }
        let comings = material.comings(for: guardian.personID, since: guardian.since).filter { guardian.hears(of: $0.schoolID) }
        let announced = material.announced(to: guardian.personID, since: guardian.since).filter { guardian.hears(of: $0.schoolID) }
        guard !kids.isEmpty || !comings.isEmpty || !announced.isEmpty else { return nil }
        self.count = count + comings.count + announced.count
        self.announced = announced.map {
            Announced(
                title: $0.title, time: words.format.moment($0.publishedAt, now: now), text: $0.text,
                path: Routes.address("/notifier/announcements/{announcement}", $0.id), asksConfirmation: $0.asksConfirmation)
        }
        self.kids = kids
        staff = comings.map {
            Line(
                time: words.format.date(words.zone.day(of: $0.at)), line: words.line($0, material.staffNames), value: "", note: nil,
                tone: .plain, childID: $0.childID)
        }
        let date = words.format.longDate(day)
        let names = kids.map(\.childName)
        let all = names.isEmpty ? comings.isEmpty ? words.tr("Announcements") : words.tr("Comings and goings") : names.count == 1 ? names[0] : names.dropLast().joined(separator: ", ") + " " + words.tr("and") + " " + names[names.count - 1]
        // BY-11: whom it is about stands first, so that it can be read from the list of letters.
        subject = choice.rhythm == .weekly ? words.tr("%@: the week until %@", all, words.format.date(day)) : "\(all): \(date)"
        heading = date
        preview = (announced.map(\.title) + kids.map { "\($0.childName): " + $0.groups.flatMap(\.lines).prefix(3).map { [$0.line, $0.value].filter { !$0.isEmpty }.joined(separator: " ") }.joined(separator: "; ") } + staff.suffix(2).map(\.line))
            .joined(separator: ". ")
        school = material.schools(of: children, and: comings)
        let isWeekly = choice.rhythm == .weekly
        occasion = isWeekly ? words.tr("the letter of the week, %@", choice.sendAt.text) : words.tr("the evening letter, %@", choice.sendAt.text)
    }
}

extension LetterContent.Kid {
    fileprivate init(_ story: ChildDay, _ changed: [Notice], isWeekly: Bool, _ words: Words) {
        childID = story.child.id
        sharing = story.sharing
        childName = story.name
        className = story.child.className?.text
        status = words.status(of: story)
        accent = story.child.accent
        table =
            isWeekly
            ? LetterWeek(changed, until: story.day, accent: accent, language: words.language).html
            : LetterLine(story.line, accent: accent, format: words.format).html
        let account = words.account(of: story)
        balance = account.map { $0.whole + $0.rest }
        balanceNote = account?.note ?? ""
        isAlarm = account?.isAlarm ?? false
        groups = LetterGroups(changed, in: story, words).all
        if let next = story.next, !story.homework.isEmpty {
            homeworkTitle = next.day == story.day + 1 ? words.tr("For tomorrow") : words.tr("For %@", words.format.date(next.day))
        } else {
            homeworkTitle = story.homework.isEmpty ? nil : words.tr("Homework")
        }
        homework = story.homework.map { "\($0.subject): \($0.text)" }.joined(separator: ". ")
        files = story.homeworkFiles.map { task, file in
            LetterContent.File(
                name: file.name,
                path: Routes.address("/journal/children/{child}/extra-homework/{task}/files/{file}", story.child.id, task, file.id))
        }
    }
}
