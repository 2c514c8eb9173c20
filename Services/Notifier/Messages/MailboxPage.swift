import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What the reader got and what he sent (MS-01), to be ordered, searched and marked (MS-06, MS-07).
struct MailboxPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let address: String
        let who: String
        let subject: String
        let time: String
        let isNew: Bool
        let files: String?
        /// Whether the message carries a link.
        let hasLink: Bool
        /// For a sent message, how many recipients have opened it.
        let readers: String?
    }

    static let template = "messages/index"
    let title: String
    let section = "messages"
    let boxes: LinkRow
    let box: String
    let words: Field
    let order: Field
    let rows: [Row]
    let hasRows: Bool
    let isSent: Bool
    let pager: Pager?
    let empty: StateBlock?
    /// The URL of the log of who wrote to whom; only for the heads of a school.
    let log: String?
    /// The URL of the e-mail delivery page; only for users who manage people.
    let fates: String?
    /// The URL of the applications for alerts; only for users who manage people.
    let applications: String?
}

extension MailboxPage {
    struct Query: Inputs {
        let isSent = Input<Bool>.choice(
            "box", among: [(text: "received", value: false, title: nil), (text: "sent", value: true, title: nil)]
        ).or(false)
        let order = Input.choice("order", .tr("Order"), of: Mailbox.Order.allCases)
        let words = Input.search(.tr("Search"))
        /// The page number, counted from 0.
        let page = Input.whole("page", in: 0...10_000)
        /// The page's first message, so that none is skipped or repeated when others have come, gone or been read meanwhile.
        let start: Input<UUID> = Input.identifier("from")
    }

    private struct Reading: Sendable {
        let messages: [Message]
        let readers: [UUID: (read: Int, all: Int)]
        let unread: Int
        /// The sender or the recipients of each message.
        let lines: [String]
        let isHead: Bool
        let managesPeople: Bool
        /// How many appeals wait for the reader.
        let waiting: Int
    }

    static let query = Query()
    private static let pageSize = 50

    init(for visit: Visit, _ database: Database) async throws {
        let isSent = visit.query(Self.query.isSent) ?? false
        let order = visit.query(Self.query.order) ?? .date
        let search = Search(Self.query.words, for: visit)
        let words = search.words
        let page = visit.query(Self.query.page) ?? 0
        let start: UUID? = visit.query(Self.query.start)
        let box = Mailbox(owner: visit.viewer.personID)
        let today = visit.today
        let read = try await database.read { tx -> Reading in
            let messages = try box.messages(
                sent: isSent, order: order, words: words, after: page * Self.pageSize, from: start, limit: Self.pageSize + 1, in: tx)
            let lines: [String]
            if isSent {
                let addressed = try Addressed(messages, on: today, in: tx)
                lines = messages.map { addressed.line($0, maximumNames: 2, visit) }
            } else {
                let people = try Correspondents(of: Set(messages.map(\.writtenBy)), for: visit, in: tx)
                lines = messages.map { people.line($0.writtenBy, visit) }
            }
            return try Reading(
                messages: messages, readers: isSent ? Mailbox.readers(of: messages.map(\.id), in: tx) : [:],
                unread: UnreadPost(of: box.owner, in: tx).messages,
                lines: lines, isHead: !Directory.places(of: visit.viewer, .seeCorrespondence, in: tx).isEmpty,
                managesPeople: !Directory.places(of: visit.viewer, .managePeople, in: tx).isEmpty,
                waiting: Appeal.waiting(for: visit.viewer.personID, in: tx))
        }
        let rows = zip(read.messages, read.lines).prefix(Self.pageSize).map { message, who in
            Row(
                id: message.id, address: Routes.address("/notifier/messages/{message}", message.id), who: who, subject: message.subject,
                time: visit.format.moment(message.sentAt, now: visit.now), isNew: message.readAt == nil,
                files: message.files == 0 ? nil : visit.trn(message.files, "%d file", "%d files"),
                hasLink: message.link != nil, readers: read.readers[message.id].map { visit.tr("Read by %@ of %@", $0.read, $0.all) })
        }
        func address(_ page: Int, from start: UUID? = nil) -> String {
            Routes.address(
                "/notifier/messages",
                query: [
                    "box": isSent ? "sent" : nil, "order": order == .date ? nil : order.rawValue, "words": words.isEmpty ? nil : words,
                    "page": page, "from": start,
                ])
        }
        let isMore = read.messages.count > Self.pageSize
        self.init(
            title: visit.tr("Messages"),
            boxes: visit.boxes(isSent ? .sent : .received, unread: read.unread, waiting: read.waiting), box: isSent ? "sent" : "received",
            words: search.field, order: Self.orders(order, isSent: isSent, visit),
            rows: rows, hasRows: !rows.isEmpty, isSent: isSent,
            pager: page == 0 && !isMore
                ? nil
                : Pager(
                    visit.tr("Pages"), visit.tr("Page %@", page + 1), before: page == 0 ? nil : address(page - 1), visit.tr("Newer"),
                    after: isMore ? address(page + 1, from: read.messages.last?.id) : nil, visit.tr("Older")),
            empty: !rows.isEmpty
                ? nil
                : words.isEmpty
                    ? .empty(visit.tr("No messages yet"), visit.tr("What you write and what is written to you appears here."))
                    : .empty(visit.tr("Nothing was found"), visit.tr("Try another word, or only its beginning.")),
            log: read.isHead ? "/notifier/messages/log" : nil, fates: read.managesPeople ? "/notifier/fates" : nil,
            applications: read.managesPeople ? "/notifier/applications" : nil)
    }

    private static func orders(_ chosen: Mailbox.Order, isSent: Bool, _ visit: Visit) -> Field {
        let all: [(value: Mailbox.Order, title: String)] =
            isSent
            ? [
                (.date, visit.tr("newest first")), (.unread, visit.tr("not viewed first")), (.read, visit.tr("viewed first")),
                (.files, visit.tr("with files first")), (.person, visit.tr("by recipient")),
            ]
            : [
                (.date, visit.tr("newest first")), (.unread, visit.tr("unread first")), (.read, visit.tr("read first")),
                (.files, visit.tr("with files first")), (.person, visit.tr("by sender")),
            ]
        return FormRenderer(for: visit, typed: nil).field(query.order, chosen, among: all)
    }
}

extension Visit {
    enum Box {
        case received, sent, appeals
    }

    /// The parts of «Messages», for the partial `tabs`.
    ///
    /// - Parameter waiting: questions and answers that wait for the reader.
    func boxes(_ current: Box, unread: Int = 0, waiting: Int) -> LinkRow {
        LinkRow(
            tr("Messages"),
            [
                .init(
                    unread == 0 ? tr("Received") : tr("Received, %@ new", unread), "/notifier/messages", isCurrent: current == .received),
                .init(tr("Sent messages"), "/notifier/messages?box=sent", isCurrent: current == .sent),
                .init(
                    waiting == 0 ? tr("Questions and complaints") : tr("Questions and complaints, %@ wait", waiting), "/notifier/appeals",
                    isCurrent: current == .appeals),
            ])
    }
}
