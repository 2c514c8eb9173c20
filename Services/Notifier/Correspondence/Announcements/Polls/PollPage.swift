import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A poll's page: a form for each of the reader's children, the totals, and for the staff who has answered (PO-4).
struct PollPage: Page {
    /// The form of one child.
    struct Ballot: Encodable, Sendable {
        let name: String?
        /// What is known of the answer that was given.
        let given: String?
        /// Where the form goes; nil when the answer can no longer be given or changed.
        let address: String?
        let options: [WriteAnnouncementPage.Box]
        let button: String
        let isMain: Bool
    }

    /// One option with its total.
    struct Bar: Encodable, Sendable {
        let title: String
        let count: Int
        /// Of all answers.
        let percent: Int
        /// Whether no option has more.
        let leads: Bool
        /// The pupils whose parents chose it; only for the staff, and only in a named poll.
        let names: String?
    }

    /// What the form before the page did.
    enum Outcome: String, Sendable, CaseIterable {
        case made, reminded, answered, answeredBefore, changed
    }

    static let template = "polls/show"
    static let outcome: Input<Outcome> = Input.choice("done", of: Outcome.allCases)
    let title: String
    let section = "announcements"
    let done: String?
    let wrong: String?
    /// Its kind, and until when it is open or that it is closed.
    let state: String
    /// Its author and audience.
    let note: String
    let details: String?
    /// The note that staff added after publishing it.
    let addendum: String?
    let isAnonymous: Bool
    /// The version of the question and options, which an answer sends back.
    let wording: Int
    /// Who will learn what; it stands above the forms.
    let promise: String?
    let allowsSeveral: Bool
    let ballots: [Ballot]
    /// The options, for a reader who has neither a form nor totals.
    let options: [String]
    /// «Ответили 12 из 28»; nil for a family while the poll is open.
    let turnout: String?
    let bars: [Bar]
    /// Why there are no totals.
    let withheld: String?
    /// The pupils whose parents have not answered; only for the staff, and only in a named poll.
    let silent: String?
    let silentTitle: String?
    /// Where «Напомнить» goes; nil when nobody can be reminded now.
    let reminder: String?
    let reminded: String?
    /// The pupils whose parents the reminder did not reach; in an anonymous poll, whether they have answered or not.
    let unreached: String?
    /// The address of the form that changes it; only for the staff, while it is open.
    let change: String?
    let closing: Confirmation?
    let withdrawal: Confirmation?

    static func after(_ outcome: Outcome, _ poll: UUID) -> Answer {
        .seeOther(Routes.address("/notifier/polls/{poll}", poll, query: ["done": outcome.rawValue]))
    }
}

extension PollPage {
    init(for visit: Visit, _ database: Database, _ catalogue: Catalogue, errors: FieldErrors? = nil) async throws {
        let id: UUID = try visit.uuid("poll")
        let found: AnnouncementPage.Found = try await WriteAnnouncement.open(id, by: visit, database)
        let read: PollReading = try await database.read { try PollReading(found, for: visit, in: $0) }
        let told: Announcement = found.announcement
        let ballots: [Ballot] = read.ballots(visit)
        let holds: Bool = found.isOwn && read.isOpen
        let silent: [ChildRecord] = read.silent
        let mayRemind: Bool = holds && read.count < read.expected && read.question.mayRemind(at: visit.now)
        self.init(
            title: told.title, done: visit.query(Self.outcome).map { Self.words(of: $0, in: read.poll, visit) },
            wrong: errors?[AnswerPoll.inputs.chosen]
                ?? (told.isWithdrawn ? visit.tr("The poll was taken back: nobody else sees it.") : nil),
            state: read.state(visit.words(catalogue, zone: read.zone)),
            note: [found.authors.line(told, visit), found.people].joined(separator: " · "),
            details: read.poll.details.isEmpty ? nil : read.poll.details,
            addendum: read.poll.addendum.isEmpty ? nil : read.poll.addendum, isAnonymous: read.poll.isAnonymous, wording: read.poll.wording,
            promise: read.isOpen ? read.promise(isOwn: found.isOwn, visit) : nil,
            allowsSeveral: read.poll.allowsSeveral, ballots: ballots,
            options: read.totals == nil && ballots.allSatisfy { $0.address == nil } ? read.poll.options : [],
            turnout: holds
                ? visit.tr("Answers: %@ of %@", read.count, read.expected)
                : read.isOpen ? nil : visit.tr("Answers: %@", read.count),
            bars: read.bars,
            withheld: read.isOpen || read.totals != nil
                ? nil : visit.tr("There are fewer than five answers, so nobody sees the totals."),
            silent: read.pupils.names(of: silent), silentTitle: silent.isEmpty ? nil : visit.tr("No answer: %@", silent.count),
            reminder: mayRemind ? Routes.address("/notifier/polls/{poll}/reminder", id) : nil,
            reminded: (holds && !read.question.mayRemind(at: visit.now) ? read.question.remindedAt : nil).map {
                visit.tr("Reminded %@. You can remind again six hours later.", visit.format.moment($0, now: visit.now))
            },
            unreached: read.unreached.names(among: read.poll.isAnonymous ? read.pupils : silent),
            change: holds ? Routes.address("/notifier/polls/{poll}/edit", id) : nil,
            closing: holds
                ? Confirmation(
                    id: "close", button: visit.tr("Close the poll"), heading: visit.tr("Close the poll now?"),
                    sentence: read.poll.isAnonymous && read.count < Poll.fewestAnswers
                        ? visit.tr("It has fewer than five answers: nobody will ever see its totals.")
                        : visit.tr("The families will see the totals. It cannot be opened again."),
                    action: Routes.address("/notifier/polls/{poll}/closing", id), decision: visit.tr("Close the poll"))
                : nil,
            withdrawal: found.isOwn && !told.isWithdrawn
                ? Confirmation(
                    id: "withdraw", button: visit.tr("Take back"), heading: visit.tr("Take the poll back?"),
                    sentence: visit.tr("The families will see neither the poll nor its totals."),
                    action: Routes.address("/notifier/polls/{poll}/end", id), decision: visit.tr("Take back"))
                : nil)
    }

    private static func words(of outcome: Outcome, in poll: Poll, _ visit: Visit) -> String {
        switch outcome {
        case .made: visit.tr("The parents are asked.")
        case .changed: visit.tr("The poll is changed, and the parents are told.")
        case .reminded: poll.isAnonymous ? visit.tr("All families are reminded.") : visit.tr("Those who have not answered are reminded.")
        case .answered: visit.tr("Thank you, your answer is counted.")
        case .answeredBefore: visit.tr("An answer for this child is counted already. Only the first one counts.")
        }
    }
}

extension PollReading {
    fileprivate func state(_ words: Words) -> String {
        let kind: String = poll.isAnonymous ? words.tr("Anonymous poll") : words.tr("Poll with names")
        let until: String =
            isOpen ? words.tr("open through %@", words.deadline(of: question)) : words.tr("it is over")
        return "\(kind) · \(until)"
    }

    fileprivate func promise(isOwn: Bool, _ visit: Visit) -> String? {
        if own.isEmpty, !isOwn { return visit.tr("Only a parent or another legal guardian answers.") }
        guard poll.isAnonymous else {
            return own.isEmpty
                ? nil : visit.tr("The school sees who chose what. An answer can be changed until closing.")
        }
        return [
            visit.tr("The school sees neither who answered nor what they chose. An answer cannot be changed."),
            visit.tr("The totals appear after the poll closes, if there are at least five answers."),
        ].joined(separator: " ")
    }

    fileprivate func ballots(_ visit: Visit) -> [PollPage.Ballot] {
        let first: UUID? = own.first { !answered.contains($0.id) }?.id
        return own.compactMap { child -> PollPage.Ballot? in
            let isAnswered: Bool = answered.contains(child.id)
            let mayAnswer: Bool = isOpen && !(poll.isAnonymous && isAnswered)
            let chosen: [Int] = answers[child.id] ?? []
            guard isOpen || !chosen.isEmpty else { return nil }
            let titles: [String] = poll.options.enumerated().filter { chosen.contains($0.offset) }.map(\.element)
            let given: String =
                poll.isAnonymous
                ? visit.tr("The family has answered.")
                : visit.tr("The family's answer: %@", titles.joined(separator: "; "))
            let boxes: [WriteAnnouncementPage.Box] = poll.options.enumerated().map { place, title in
                WriteAnnouncementPage.Box(
                    id: "option-\(child.id.text)-\(place)", value: "\(place)", title: title,
                    isTicked: chosen.contains(place))
            }
            return PollPage.Ballot(
                name: child.name?.given, given: isAnswered ? given : nil,
                address: mayAnswer
                    ? Routes.address("/notifier/children/{child}/polls/{poll}/answer", child.id, poll.id) : nil,
                options: mayAnswer ? boxes : [],
                button: isAnswered ? visit.tr("Change the answer") : visit.tr("Answer"),
                isMain: child.id == first)
        }
    }

    fileprivate var bars: [PollPage.Bar] {
        guard let totals else { return [] }
        let most: Int = max(1, totals.byOption.max() ?? 0)
        return zip(poll.options, totals.byOption).enumerated().map { place, option in
            let (title, count) = option
            return PollPage.Bar(
                title: title, count: count,
                percent: totals.answers == 0 ? 0 : (count * 200 + totals.answers) / (totals.answers * 2),
                leads: count == most, names: pupils.names(of: pupils.filter { answers[$0.id]?.contains(place) == true }))
        }
    }
}
