import Directory
import Events
import Foundation
import Kernel
import Postgres

extension Reader {
    /// Returns a school's reader by ID. A person who has left is found only while they still have books.
    static func reader(_ id: UUID, at school: UUID, on day: Day? = nil, in tx: borrowing Transaction) throws -> Reader? {
        guard let reader = try these([id], at: school, on: day, in: tx)[id] else { return nil }
        guard reader.hasLeft else { return reader }
        return try Loan.open(of: [id], at: school, in: tx).isEmpty ? nil : reader
    }

    /// The result of a search for a reader.
    enum Found: Sendable, Equatable {
        case reader(Reader)
        case several([Reader])
        /// A class, with everybody in it.
        case schoolClass(UUID, [Reader])
        /// The holder of a card that is blocked or suspended, or that ended when he left.
        case stoppedCard(Reader, CardStatus)
        case nobody
    }

    /// The most people returned for one name.
    private static let maximumMatches = 30

    /// The holder of the card that a text names, or several if it fits their cards; nil if it names no card of this school's readers.
    static func find(card typed: String, at school: UUID, on day: Day? = nil, in tx: borrowing Transaction) throws -> Found? {
        let found = Dictionary(grouping: try CardNumber.lookUp(typed: typed) { try Card.alike($0, in: tx) }, by: \.personID)
        if found.isEmpty, let gone = try LeaversCards.holders(typed: typed, at: school, in: tx).first {
            return try these([gone], at: school, in: tx)[gone].map { .stoppedCard($0, .ended) }
        }
        let holders = try found.keys.sorted().compactMap { try reader($0, at: school, on: day, in: tx) }
        guard holders.count < 2 else { return .several(holders) }
        guard let reader = holders.first, let cards = found[reader.id], let card = cards.first else { return nil }
        return cards.contains { $0.status == .active } ? .reader(reader) : .stoppedCard(reader, card.status)
    }

    /// Finds a reader by card, class or name.
    ///
    /// - Parameter byBook: whether the inventory number of a book also finds whoever has it, and a name whoever has left with books.
    ///   Only the library asks so.
    /// - Parameter day: for the gate and the wardrobe, which also find a pupil who began this day at the school and was moved since.
    static func find(
        _ typed: String, at school: UUID, byBook: Bool = false, on day: Day? = nil, in tx: borrowing Transaction
    ) throws -> Found {
        let typed = typed.trimmingCharacters(in: .whitespacesAndNewlines)
        if let id = UUID(uuidString: typed) { return try reader(id, at: school, on: day, in: tx).map(Found.reader) ?? .nobody }
        if let holder = try find(card: typed, at: school, on: day, in: tx) { return holder }
        if let name = ClassName(typed), let found = try Directory.schoolClass(name, school: school, in: tx) {
            let pupils = try Directory.pupils(of: found.id, in: tx).map { Reader($0, at: school) }
            let moved = try Self.moved(from: school, on: day, besides: pupils, in: tx) { $0.classID == found.id }
            return .schoolClass(found.id, pupils + moved)
        }
        if byBook, let loan = try Loan.open(number: typed, at: school, in: tx), let reader = try reader(loan.personID, at: school, in: tx) {
            return .reader(reader)
        }
        // Held against every name of the school; nobody has a longer one.
        let words = typed.prefix(200).foldedWords
        guard !words.isEmpty else { return .nobody }
        func isCalledSo(_ name: PersonName?) -> Bool {
            let parts = (name?.full ?? "").foldedWords
            return words.allSatisfy { word in parts.contains { $0.hasPrefix(word) } }
        }
        let pupils = try Directory.pupils(ofSchool: school, in: tx).filter { isCalledSo($0.name) }.map { Reader($0, at: school) }
        let staff = try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: tx).filter { isCalledSo($0.name) }
            .map { Reader($0, hasLeft: false) }
        // A graduate who brings his books has no card any more.
        let gone = try byBook ? Leavers.all(of: school, in: tx).filter { $0.hasLeft && isCalledSo($0.name) } : []
        let moved = try Self.moved(from: school, on: day, besides: pupils, in: tx) { isCalledSo($0.name) }
        let all = pupils + moved + staff + gone
        return all.count == 1 ? .reader(all[0]) : all.isEmpty ? .nobody : .several(Array(all.prefix(maximumMatches)))
    }

    /// Returns the pupils who began a day at the school before an order moved them, and who fit a search that has not found them.
    private static func moved(
        from school: UUID, on day: Day?, besides found: [Reader], in tx: borrowing Transaction, fitting: (ChildRecord) -> Bool
    ) throws -> [Reader] {
        guard let day else { return [] }
        let others: [UUID] = try Attending.moved(from: school, on: day, in: tx).filter { id in !found.contains { $0.id == id } }
        let ids: [UUID] = try Directory.attending(school, among: others, on: day, in: tx).filter(fitting).map(\.id)
        guard !ids.isEmpty else { return [] }
        let readers: [UUID: Reader] = try these(ids, at: school, on: day, in: tx)
        return ids.compactMap { readers[$0] }
    }
}

/// Which book somebody at the counter means: by inventory number, ISBN or title.
enum WantedBook: Sendable, Equatable {
    case one(LibraryCounter.Wanted)
    case several([Book])
    /// The number of a copy that is written off.
    case writtenOff
    case nothing

    static func find(_ typed: String, at school: UUID, in tx: borrowing Transaction) throws -> WantedBook {
        let typed = typed.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !typed.isEmpty else { return .nothing }
        if let id = UUID(uuidString: typed) { return try Book.book(id, in: tx)?.schoolID == school ? .one(.book(id)) : .nothing }
        if let copy = try NumberedCopy.named(typed, at: school, in: tx) { return copy.isWrittenOff ? .writtenOff : .one(.copy(copy.id)) }
        let words = typed.foldedWords
        guard !words.isEmpty else { return .nothing }
        var books = try Book.books(isbn: typed, at: school, in: tx)
        if books.isEmpty {
            // An unknown «5» or «Б-5» is a mistyped number, and must not lend «Биология 5».
            let isNumber = typed.contains(where: \.isNumber) && words.allSatisfy { $0.count(where: \.isLetter) < 3 }
            books = try isNumber ? Book.titled(typed, at: school, in: tx) : Book.search(typed, at: school, limit: 30, in: tx)
        }
        let free = books.filter { $0.free > 0 }
        let meant = free.isEmpty ? books : free
        return meant.count == 1 ? .one(.book(meant[0].id)) : meant.isEmpty ? .nothing : .several(meant)
    }
}
