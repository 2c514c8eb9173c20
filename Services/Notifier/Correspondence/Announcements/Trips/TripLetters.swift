import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Words the e-mails about a trip for each reader: an adult gets the cards of his own children, anybody else no sum (AC-06).
struct TripLetters: Sendable {
    private struct Child: Sendable {
        let name: String
        let card: TripCard
        let seesMoney: Bool
    }

    private let trip: Trip
    private let families: [UUID: [Child]]
    private let answerers: Set<UUID>

    /// After an edit, call `TripPlaces.settle` first. Nil for an announcement that is no trip.
    init?(about told: Announcement, at now: Date, in tx: borrowing Transaction) throws {
        guard told.kind == .trip, let trip = try Trip.one(told.id, in: tx) else { return nil }
        let today: Day = trip.zone.day(of: now)
        let children: [ChildRecord] = try told.children(on: today, in: tx)
        let ids: [UUID] = children.map(\.id)
        let names: [UUID: String] = Dictionary(children.map { ($0.id, $0.name?.given ?? "") }) { $1 }
        func adults(with topic: Topic) throws -> [UUID: [UUID]] {
            Dictionary(grouping: try Directory.guardians(ofChildren: ids, topic: topic, on: today, in: tx), by: \.childID)
                .mapValues { $0.map(\.guardianID) }
        }
        let readers: [UUID: [UUID]] = try adults(with: .messages)
        let payers: [UUID: [UUID]] = try adults(with: .money)
        var families: [UUID: [Child]] = [:]
        for card in try TripCard.all(of: [told.id], for: ids, on: today, at: now, in: tx) {
            for reader in readers[card.childID, default: []] {
                let seesMoney: Bool = payers[card.childID, default: []].contains(reader)
                families[reader, default: []].append(Child(name: names[card.childID] ?? "", card: card, seesMoney: seesMoney))
            }
        }
        self.trip = trip
        self.families = families
        answerers = Set(try Question.answerers(for: ids, on: today, in: tx))
    }

    func send(_ said: SendCopies.Said, to people: [UUID], by copies: SendCopies, at now: Date, in tx: borrowing Transaction) throws {
        var said: SendCopies.Said = said
        said.body = { body(for: $0, $1) }
        // Parents come first: where two share an address, the first one's letter serves both.
        for readers in [people.filter(answerers.contains), people.filter { !answerers.contains($0) }] where !readers.isEmpty {
            try copies.send(said, to: readers, at: now, in: tx)
        }
    }

    private func body(for reader: UUID, _ words: Words) -> SendCopies.Body {
        guard let children = families[reader] else {
            let changes: [String] = trip.isCancelled ? [] : trip.revisions.last?.sentences(words, showsPrice: false) ?? []
            return SendCopies.Body(text: Self.joined([[trip.plan.announced(words.format)], changes]))
        }
        let texts: [TripCard.Text] = children.map { $0.card.text(words, seesMoney: $0.seesMoney, mayAnswer: answerers.contains(reader)) }
        var paragraphs: [[String]] = [texts.map(\.changes).max { $0.count < $1.count } ?? []]
        var links: [SendCopies.Link] = []
        for (child, text) in zip(children, texts) {
            paragraphs.append(["\(child.name): \(text.facts)", standing(of: child.card, words), text.money].compactMap(\.self))
            if let path = text.topUp { links.append(SendCopies.Link(label: "\(words.tr("Top up")) (\(child.name))", path: path)) }
        }
        paragraphs.append(["\(words.tr("Place")): \(trip.plan.destination)"])
        if !trip.isCancelled {
            paragraphs.append([trip.plan.notes])
            paragraphs.append(children.flatMap { $0.card.revision?.consentQuotation(words) ?? [] }.withoutRepeats)
        }
        return SendCopies.Body(text: Self.joined(paragraphs), links: links)
    }

    private func standing(of card: TripCard, _ words: Words) -> String? {
        guard !card.isCancelled else { return nil }
        guard card.isAnswered else { return trip.terms > 1 ? words.tr("The new terms need a new consent.") : nil }
        return card.goes ? words.tr("The consent is still valid.") : words.tr("The refusal stands until whoever gave it takes it back.")
    }

    private static func joined(_ paragraphs: [[String]]) -> String {
        paragraphs.map { $0.joined(separator: "\n") }.filter { !$0.isEmpty }.joined(separator: "\n\n")
    }
}
