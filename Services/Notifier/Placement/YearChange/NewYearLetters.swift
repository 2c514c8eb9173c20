import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Writes each guardian one letter about the new year of all his children at a school.
///
/// What it said is stored, so only a child of whom he was not told, or news that has become false, brings another.
struct NewYearLetters: Sendable {
    /// The least time between a letter and its correction, so that a run of edits brings one.
    static let apart: TimeInterval = 3600

    let pages: Pages
    let publicAddress: String

    /// The template data of the letter.
    private struct Letter: Sendable {
        let brand: String
        let subject: String
        let greeting: String
        let paragraphs: [String]
        let fact: String?
        let button: String
        let link: String?
        let closing: String
    }

    /// What a guardian was last told of a child.
    private struct LastWord: Record {
        let person: UUID
        let child: UUID
        let news: NewYearNews?
        let edition: Int
        let at: Date

        init(row: DatabaseRow) throws {
            person = try row["person_id"]
            child = try row["child_id"]
            news = try row["news", as: JSON<NewYearNews>?.self]?.value
            edition = try row["edition"]
            at = try row["told_at"]
        }
    }

    /// One child's part of a letter.
    private struct Part {
        let child: UUID
        /// Nil where the letter before holds no more, and nothing takes its place.
        let news: NewYearNews?
        let isCorrection: Bool
    }

    /// Queues the letters that are due, and returns how many.
    ///
    /// - Parameter corrects: whether letters that have become false are corrected now.
    func write(
        _ news: [UUID: NewYearNews], of plan: NewYearPlan, corrects: Bool, in zone: SchoolZone, at now: Date,
        in tx: borrowing Transaction
    ) throws -> Int {
        let change: UUID = plan.change.changeID
        let words: [LastWord] = try tx.records(
            "select person_id, child_id, news, edition, told_at from new_year_letter where change_id = \(change)",
            as: LastWord.self)
        let told: [UUID: [LastWord]] = Dictionary(grouping: words, by: \.person)
        let due: [UUID: [Part]] = try Self.parts(news, after: told, corrects: corrects, in: zone, at: now, in: tx)
        let people: [UUID] = due.keys.sorted()
        guard !people.isEmpty else { return 0 }
        let addresses: [UUID: Addresses] = try ContactAddress.emails(of: people, in: tx)
        let readers: [UUID: MailReaders.Reader] = try MailReaders.of(addresses.keys.sorted(), in: tx)
        let choices = try AlertChoices(of: people, in: tx)
        let hours: [UUID: QuietHours] = try QuietHours.of(people, in: tx)
        let children: [ChildRecord] = try Directory.childrenBySurname(due.values.flatMap { $0.map(\.child) }, in: tx)
        let names: [UUID: String] = children.reduce(into: [:]) { $0[$1.id] = $1.name?.given }
        let places: [UUID: Int] = children.sorted { $0.precedes(sibling: $1) }.enumerated()
            .reduce(into: [:]) { $0[$1.element.id] = $1.offset }
        var letters: [(letter: QueuedLetter, mail: SharedAddresses.Mail)] = []
        var said: [(person: UUID, part: Part, edition: Int)] = []
        for person in people {
            guard let parts = due[person], parts.allSatisfy({ names[$0.child] != nil }), let reader = readers[person],
                let address = addresses[person]?.of(plan.change.schoolID),
                choices.isOn(.announcements, by: .email, for: person, about: person)
            else { continue }
            let edition: Int = (told[person]?.map(\.edition).max() ?? 0) + 1
            let id: UUID = .derived(from: change, "letter \(person.text) \(edition)")
            let ordered: [Part] = parts.sorted { places[$0.child, default: 0] < places[$1.child, default: 0] }
            let content: Letter = letter(
                ordered, names, reader, Words(catalogue: pages.catalogue, language: reader.language, zone: zone))
            let queued = QueuedLetter(
                id: id, personID: person, kind: .announcement, email: address, subject: content.subject,
                text: pages.render(content, template: "access/text", language: reader.language) ?? "",
                html: pages.render(content, template: "access/html", language: reader.language) ?? "",
                name: "new-year.\(id.text)", unsubscribeToken: reader.token, expiresAt: now + 7 * 86_400,
                notBefore: (hours[person] ?? .usual).next(after: now, in: zone))
            let telling: String = ([String(edition)] + content.paragraphs).joined(separator: "\n")
            letters.append(
                (queued, SharedAddresses.Mail(to: person, at: address, about: change, telling: telling, now: now)))
            said += parts.map { (person, $0, edition) }
        }
        let covered: [SharedAddresses.Mail: Date] = try SharedAddresses.covered(among: letters.map(\.mail), in: tx)
        let queued: [QueuedLetter] = letters.filter { covered[$0.mail] == nil }.map(\.letter)
        try LetterQueue.add(queued, at: now, in: tx)
        try tx.execute(
            """
            insert into new_year_letter (change_id, person_id, child_id, news, edition, told_at)
            select \(change), person, child, case when holds then news end, edition, \(now)
            from unnest(\(said.map(\.person))::uuid[], \(said.map(\.part.child))::uuid[],
                \(said.map { $0.part.news != nil })::boolean[],
                \(said.map { JSON($0.part.news ?? NewYearNews()) })::jsonb[], \(said.map(\.edition))::integer[])
                as said (person, child, holds, news, edition)
            on conflict (change_id, person_id, child_id) do update
            set news = excluded.news, edition = excluded.edition, told_at = excluded.told_at
            """)
        return queued.count
    }

    /// Returns what each guardian is still to be told, by his topics and the consents.
    private static func parts(
        _ news: [UUID: NewYearNews], after told: [UUID: [LastWord]], corrects: Bool, in zone: SchoolZone, at now: Date,
        in tx: borrowing Transaction
    ) throws -> [UUID: [Part]] {
        let children: [UUID] = Set(news.keys).union(told.values.flatMap { $0.map(\.child) }).sorted()
        let grants: [(guardianID: UUID, childID: UUID, topics: Set<Topic>)] = try Directory.grants(
            about: children, on: zone.day(of: now), in: tx)
        let consents = try LetterConsents(of: children + grants.map(\.guardianID), in: tx)
        var parts: [UUID: [Part]] = [:]
        for (person, child, topics) in grants {
            guard !consents.stop(lettersTo: person), !consents.stop(lettersAbout: child, to: person) else { continue }
            let fresh: NewYearNews? = news[child]?.shown(by: topics)
            let last: LastWord? = told[person]?.first { $0.child == child }
            if let last, let earlier = last.news {
                guard corrects, now >= last.at + apart, fresh?.corrects(earlier.shown(by: topics)) ?? true else {
                    continue
                }
                parts[person, default: []].append(Part(child: child, news: fresh, isCorrection: true))
            } else if let fresh {
                parts[person, default: []].append(Part(child: child, news: fresh, isCorrection: false))
            }
        }
        return parts
    }

    private func letter(
        _ parts: [Part], _ names: [UUID: String], _ reader: MailReaders.Reader, _ words: Words
    ) -> Letter {
        let named: [(name: String, part: Part)] = parts.map { (names[$0.child] ?? "", $0) }
        let isCorrection: Bool = parts.contains(where: \.isCorrection)
        let all: String = named.map(\.name).joined(separator: ", ")
        let paragraphs: [String] = named.map { name, part in
            let sentences: [String] =
                part.news.map(words.sentences)
                ?? [words.tr("What we wrote about the new school year no longer applies. The school can tell you more")]
            return ([name] + sentences).joined(separator: ". ") + "."
        }
        let opening: [String] = isCorrection ? [words.tr("Something has changed since our last e-mail.")] : []
        return Letter(
            brand: words.tr("Zvonok"),
            subject: isCorrection
                ? words.tr("%@: a change for the new school year", all) : words.tr("%@: the new school year", all),
            greeting: words.tr("Hello"), paragraphs: opening + paragraphs, fact: nil,
            button: words.tr("Open your account"), link: publicAddress + "/",
            closing: words.tr(
                "Unsubscribe from school announcements: %@",
                publicAddress + Unsubscribing.path(reader.token, .announcement)))
    }
}
