import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Tells what has changed in a booking, by a message: it reaches those who get no letters too, and can be answered.
struct EveningMessages: Sendable {
    let copies: SendCopies

    /// Tells a family, in the teacher's name, that a slot has come to it from the waiting list.
    func tell(given meeting: EveningMeeting, at evening: Evening, now: Date, in tx: borrowing Transaction) throws {
        let details = try Details(of: meeting, at: evening, now: now, in: tx)
        try send(evening, from: meeting.pair.teacher, to: details.parents, at: now, in: tx) { words in
            let advice: String = words.tr(
                "You were on the waiting list, and this time is now yours. Cancel it if it does not suit you.")
            let text: String = details.line(words) + "\n" + advice + link(to: evening)
            return (words.tr("A slot with the teacher has opened up"), text)
        }
    }

    /// Tells a family that its meeting is cancelled or suspended.
    func tell(
        lost meeting: EveningMeeting, at evening: Evening, from writer: UUID, now: Date, in tx: borrowing Transaction
    ) throws {
        let details = try Details(of: meeting, at: evening, now: now, in: tx)
        try send(evening, from: writer, to: details.parents, at: now, in: tx) { words in
            let reason: String =
                switch meeting.suspension {
                // The evening's page may be closed to a family that is no longer invited.
                case .pupil: words.tr("On that day the child is in another class, and these meetings are for the former one.")
                case .parent:
                    words.tr("The parent who booked it has no access to the child on that day. You can keep this time for yourself.")
                        + link(to: evening)
                case .obstacle:
                    words.tr("The teacher cannot meet you at this time.") + " "
                        + words.tr("If that changes, you will get a message.") + link(to: evening)
                case .teacher, nil: words.tr("The teacher cannot meet you at this time.") + link(to: evening)
                }
            let subject: String =
                meeting.suspension == nil
                ? words.tr("Your meeting with the teacher is cancelled") : words.tr("Your booking with the teacher is suspended")
            return (subject, details.line(words) + "\n" + reason)
        }
    }

    /// Tells a family that a meeting of whose suspension it was told takes place after all.
    func tell(restored meeting: EveningMeeting, at evening: Evening, now: Date, in tx: borrowing Transaction) throws {
        let details = try Details(of: meeting, at: evening, now: now, in: tx)
        try send(evening, from: evening.leaderID, to: details.parents, at: now, in: tx) { words in
            (words.tr("Your meeting with the teacher is back on"), details.line(words) + link(to: evening))
        }
    }

    /// Tells one child's family which meetings it has lost to a suspension that ended too late.
    func tell(released meetings: [EveningMeeting], at evening: Evening, now: Date, in tx: borrowing Transaction) throws {
        var all: [Details] = []
        for meeting in meetings { all.append(try Details(of: meeting, at: evening, now: now, in: tx)) }
        try send(evening, from: evening.leaderID, to: all.flatMap(\.parents), at: now, in: tx) { words in
            let reason: String = words.tr("These meetings are possible again, but their times had already been released.")
            let advice: String = evening.takesBookings(at: now) ? " " + words.tr("You can book again.") : ""
            let lines: [String] = all.map { $0.line(words) } + [reason + advice]
            return (words.tr("Your meetings with teachers were not kept"), lines.joined(separator: "\n") + link(to: evening))
        }
    }

    /// Tells a teacher that an organiser has taken him off an evening, or has put him back.
    func tell(_ teacher: UUID, isRemoved: Bool, at evening: Evening, by organiser: UUID, now: Date, in tx: borrowing Transaction) throws {
        try send(evening, from: organiser, to: [teacher], at: now, in: tx) { words in
            let subject: String =
                isRemoved ? words.tr("Parents cannot book meetings with you") : words.tr("You are back on the parents' evening")
            return (subject, "\(evening.title). \(evening.when(words.format))." + link(to: evening))
        }
    }

    private func link(to evening: Evening) -> String { "\n\n" + copies.publicAddress + evening.address }

    private struct Details {
        let parents: [UUID]
        private let child: String
        private let day: Day
        private let time: String
        private let teacher: String

        init(of meeting: EveningMeeting, at evening: Evening, now: Date, in tx: borrowing Transaction) throws {
            let pair: MeetingPair = meeting.pair
            parents = try Question.answerers(for: [pair.child], on: max(evening.day, evening.zone.day(of: now)), in: tx)
            let pupil: ChildRecord? = try Directory.children([pair.child], in: tx).first
            child = pupil?.name?.given ?? ""
            day = evening.day
            time = evening.time(meeting.slot.lowerBound)
            teacher = try Directory.person(pair.teacher, in: tx)?.name.full ?? ""
        }

        func line(_ words: Words) -> String { "\(child). \(words.format.longDate(day)), \(time). \(teacher)." }
    }

    /// Writes one message for each language that the people read.
    private func send(
        _ evening: Evening, from writer: UUID, to people: [UUID], at now: Date,
        in tx: borrowing Transaction, _ compose: (Words) -> (title: String, text: String)
    ) throws {
        let readers: [UUID] = Set(people).subtracting([writer]).sorted()
        let languages: [UUID: Language] = try Language.ofReaders(readers, in: tx)
        let name: String = try Directory.person(writer, in: tx)?.name.full ?? ""
        for (language, same) in Dictionary(grouping: readers, by: { languages[$0] ?? .russian }) {
            let id: UUID = .v7(at: now)
            let said = compose(Words(catalogue: copies.pages.catalogue, language: language, zone: evening.zone))
            let to = AddressBook.Addressees(
                people: Dictionary(uniqueKeysWithValues: same.map { ($0, true) }), schools: [evening.schoolID])
            try SendMessage.write(id, said.title, said.text, nil, [], to, answers: nil, by: writer, at: now, in: tx)
            // A message's text is not mailed by default, so this goes the way that the invitation went.
            try copies.send(
                SendCopies.Said(
                    id: id, kind: .announcement, title: said.title, text: said.text, from: name, school: evening.schoolID,
                    place: Routes.address("/notifier/messages/{message}", id)),
                to: same, at: now, in: tx)
        }
    }
}
