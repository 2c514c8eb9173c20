import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where a message is written: to whom, what, and with which files (MS-02 to MS-05).
struct WriteMessagePage: Page {
    struct Box: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let name: String
        let note: String?
        let isTicked: Bool
        /// Whether this is the class teacher, whom the page lists above the class's other teachers.
        var isClassTeacher = false
        /// The label «class teacher», when `note` names only the person's subjects.
        var office: String?
        /// The person's hours for messages.
        var hours: String?
    }

    /// People who belong together: the teachers of a class.
    struct Section: Encodable, Sendable, Equatable {
        let id: String
        let title: String
        /// The checkbox for the whole group; nil unless the user may write to all at once.
        let whole: Box?
        let people: [Box]
        /// The URL that lists the group's people, when this page does not.
        let more: String?
        let isOpen: Bool
        let note: String?
        /// Whether the section is collapsed under the `others` heading.
        var isFolded = false
        /// Whether it lists many parents or pupils, and so gets more room and a field that narrows it.
        var isLong: Bool = false
    }

    static let template = "messages/write"
    let title: String
    let section = "messages"
    /// The recipient of a reply; if set, no recipients are offered.
    let receiver: String?
    /// The note that the child's parents get the reply too.
    let copied: String?
    /// The children about whom the recipient of a reply may no longer be told.
    let warning: String?
    let answers: String?
    let school: [Section]
    /// The title of the fold with the school's groups after the first few.
    let others: String?
    /// Clubs and courses (MS-03).
    let further: [Section]
    let hasFurther: Bool
    let isFurtherOpen: Bool
    /// There is nobody to choose and nobody to answer: the page says why instead of showing the form.
    let hasNobody: Bool
    /// The reader works only for a municipality or a caterer, so the advice for families is not his.
    let isPartner: Bool
    let wrongPeople: String?
    let subject: Field
    let text: Field
    let files: Field
    let link: Field
    let signature: String?
}

extension WriteMessagePage {
    /// The audience whose people are shown one by one.
    private static let opened = Input.line("open", maximumLength: 100)
    static let query = SendMessage.inputs.recipients.and(SendMessage.inputs.answers).and(opened).and(teacher).and(parent)
    private static let teacher = WantedTeacher()
    private static let parent: WantedParent = WantedParent()
    /// With more audiences than this, a group's people are listed only when it is opened.
    private static let maximumExpanded = 12
    /// How many of the school's groups are never collapsed, besides opened ones and each child's teachers.
    private static let unfolded = 3
    /// The number of people who fit into a group's box without scrolling.
    private static let shortList: Int = 4

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = SendMessage.inputs
        let sent = form.reader ?? visit.queryReader
        let answers = sent[inputs.answers]
        let ticked = Set((sent[inputs.recipients] ?? []).map(\.key))
        let read = try await database.read { tx -> Reading in
            try Reading(for: visit, answering: answers, ticked: ticked, maximumExpanded: Self.maximumExpanded, in: tx)
        }
        let groups = read.sections.filter { !$0.isFurther }
        var school = groups.map(\.section)
        let further = read.sections.filter(\.isFurther).map(\.section)
        // A fold for one group would take as much room as the group.
        if school.count > Self.unfolded + 1 {
            for index in school.indices.dropFirst(Self.unfolded) {
                school[index].isFolded = !school[index].isOpen && !groups[index].isTeachers
            }
        }
        let folded = school.count(where: \.isFolded)
        self.init(
            title: read.receiver == nil ? visit.tr("New message") : visit.tr("Answer"),
            receiver: read.receiver.map { visit.tr("To: %@", $0) },
            copied: read.isCopied ? visit.tr("If you write to somebody else's child, the parents can read it too.") : nil,
            warning: read.warning, answers: answers?.text, school: school, others: folded == 0 ? nil : visit.tr("Other recipients"),
            further: further, hasFurther: read.sections.contains(where: \.isFurther),
            isFurtherOpen: school.isEmpty || further.contains(where: \.isOpen),
            hasNobody: read.receiver == nil && read.sections.isEmpty,
            isPartner: visit.viewer.children.isEmpty && !visit.schools.isEmpty && visit.schools.allSatisfy(\.isPartner),
            wrongPeople: errors[inputs.recipients], subject: form.field(inputs.subject, read.subject), text: form.field(inputs.text),
            files: form.field(inputs.files),
            link: form.field(inputs.link), signature: read.signature)
    }

    private struct Reading: Sendable {
        var receiver: String?
        var isCopied = false
        var warning: String?
        var subject: String?
        var signature: String?
        var sections: [(section: Section, isFurther: Bool, isTeachers: Bool)] = []

        init(for visit: Visit, answering: UUID?, ticked: Set<String>, maximumExpanded: Int, in tx: borrowing Transaction) throws {
            let reader = visit.viewer
            let today = visit.today
            if let answering {
                guard let message = try Mailbox(owner: reader.personID).message(answering, in: tx), !message.isOwn,
                    let to = try AddressBook.addressees(answering: message, as: reader, at: visit.now, on: today, in: tx)
                else { throw Problem.notFound }
                isCopied = to.people.count > 1
                warning = try Readership.warning(about: message.writtenBy, for: visit, in: tx)
                receiver = try Correspondents(of: [message.writtenBy], for: visit, in: tx).line(message.writtenBy, visit)
                subject = message.subject
                signature = try Self.settings(of: reader.personID, and: [], in: tx).signature
                return
            }
            let book = try AddressBook(of: reader, beginningWith: visit.chosenChild, at: visit.now, in: tx)
            let opened = visit.query(WriteMessagePage.opened)
            var ticked: Set<String> = ticked
            if let parent = try WriteMessagePage.parent.recipient(in: book, for: visit, in: tx) { ticked.insert(parent) }
            subject = visit.queryReader[WriteMessagePage.teacher.taught]
            let shown = book.entries.filter { entry in
                let key = entry.audience.key
                return !entry.isWhole || book.entries.count <= maximumExpanded || opened == key
                    || ticked.contains { $0.hasPrefix(key + " ") }
            }
            let places = try book.places(in: tx)
            let schoolIDs = Set(book.entries.compactMap { places.school(of: $0.audience) })
            // Their zones come along, which the members of each organisation's groups are asked by.
            let schools = try schoolIDs.count > 1 ? Directory.schools(schoolIDs.sorted(), in: tx) : []
            let names = try AudienceNames(at: places, in: tx)
            let audiences: Set<Audience> = Set(shown.map(\.audience))
            let members: AudienceMembers = try AudienceMembers(of: audiences, at: places, on: today, in: tx)
            ticked.formUnion(try WriteMessagePage.teacher.recipients(in: book, members, for: visit, in: tx))
            let boxes = try readBoxes(of: audiences, members, ticked, visit, in: tx)
            for (index, entry) in book.entries.enumerated() {
                let audience = entry.audience
                let key = entry.audience.key
                let isShown = boxes[audience] != nil
                let listed: [Box] = boxes[audience] ?? []
                // A class's parents scroll in a small box, which would hide the chosen ones.
                let people: [Box] = audience.people == .guardians ? listed.filter(\.isTicked) + listed.filter { !$0.isTicked } : listed
                if isShown, people.isEmpty { continue }
                let isFurther = places.groups[audience.place].map { AddressBook.further.contains($0.kind) } ?? false
                let whole = Box(
                    id: "to-\(index)", value: key, name: visit.tr("All of them"),
                    note: isShown ? visit.trn(people.count, "%d person", "%d people") : nil,
                    isTicked: ticked.contains(key))
                let isOpen =
                    opened == key || whole.isTicked || people.contains(where: \.isTicked) || (index == 0 && opened == nil && ticked.isEmpty)
                var title = names.name(of: audience, visit)
                if book.schools.count > 1, let school = schools.first(where: { $0.id == places.school(of: audience) }) {
                    title += " · \(school.name)"
                }
                let section = Section(
                    id: "people-\(index)", title: title, whole: entry.isWhole ? whole : nil, people: people,
                    more: isShown
                        ? nil : Routes.address("/notifier/messages/new", query: ["open": key]),
                    isOpen: isOpen,
                    note: audience.people == .pupils && !entry.isWhole && !reader.isPupil
                        ? visit.tr("If you write to somebody else's child, the parents can read it too.") : nil,
                    isLong: [.guardians, .pupils].contains(audience.people) && people.count > WriteMessagePage.shortList)
                sections.append((section, isFurther, audience.people == .teachers))
            }
        }

        /// Reads the writer's signature and the recipients' hours in one statement.
        private static func settings(
            of writer: UUID, and recipients: [UUID], in tx: borrowing Transaction
        ) throws -> (signature: String?, hours: [UUID: MessageHours]) {
            let rows: [(signature: String?, person: UUID?, hours: MessageHours?)] = try tx.records(
                """
                select signature, hours_of, \(MessageHours.fields)
                from (select max(signature) as signature from contact where person_id = \(writer)) own
                left join \(MessageHours.table(of: recipients)) hours on true
                """
            ) { try (signature: $0["signature"], person: $0["hours_of"], hours: MessageHours(joined: $0)) }
            var hours: [UUID: MessageHours] = [:]
            for case (_, let person?, let own) in rows { hours[person] = own }
            return (rows.first?.signature, hours)
        }

        /// The people of each audience, but the reader, whose signature is read along.
        private mutating func readBoxes(
            of audiences: Set<Audience>, _ all: AudienceMembers, _ ticked: Set<String>, _ visit: Visit, in tx: borrowing Transaction
        ) throws -> [Audience: [Box]] {
            let members = audiences.map { (audience: $0, listed: all.of($0).filter { $0.personID != visit.viewer.personID }) }
            let people = try Directory.people(members.flatMap(\.listed).flatMap { [$0.personID, $0.childID].compactMap(\.self) }, in: tx)
            let pupils = Dictionary(try Directory.children(people.values.filter(\.isPupil).map(\.id), in: tx).map { ($0.id, $0) }) { $1 }
            let settings = try Self.settings(of: visit.viewer.personID, and: people.values.filter { !$0.isPupil }.map(\.id), in: tx)
            signature = settings.signature
            return members.reduce(into: [:]) { byAudience, one in
                let known = Correspondents(of: one.audience, all, people: people, pupils: pupils)
                byAudience[one.audience] = Self.boxes(of: one.listed, in: one.audience, known, settings.hours, ticked, visit)
            }
        }

        private static func boxes(
            of members: [Audience.Member], in audience: Audience, _ people: Correspondents, _ hours: [UUID: MessageHours],
            _ ticked: Set<String>, _ visit: Visit
        ) -> [Box] {
            Dictionary(grouping: members, by: \.personID).map { id, own -> Box in
                let subjects = own.flatMap(\.subjects)
                let children = own.compactMap(\.childID).map { people.name($0, visit) }
                // A parent stands there for the child of this class, a teacher for what he teaches here.
                let note =
                    !children.isEmpty
                    ? children.joined(separator: ", ") : subjects.isEmpty ? people.what(id, visit) : subjects.joined(separator: ", ")
                let key = Recipient(audience, id).key
                let isClassTeacher = own.contains(where: \.isClassTeacher)
                return Box(
                    id: "to-\(key.replacing(" ", with: "-"))", value: key, name: people.name(id, visit), note: note,
                    isTicked: ticked.contains(key), isClassTeacher: isClassTeacher,
                    office: isClassTeacher && !subjects.isEmpty ? visit.tr("class teacher") : nil,
                    hours: hours[id].map { visit.tr("Hours for messages: %@.", $0.text(visit.format)) })
            }.sorted { (NameOrder(text: $0.name), $0.id) < (NameOrder(text: $1.name), $1.id) }
        }
    }
}
