import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Everything that a school's public page says: what the school has opened, and nothing else.
struct PublicSchool: Sendable {
    let school: SchoolRecord
    let page: SchoolPage
    let bells: [BellTime]
    let holidays: [SchoolHolidays]
    /// The periods of classes, with their own holidays if the page shows holidays.
    let atHome: [ClassesAtHome]
    let meals: [MenuMeal]
    let news: [NewsStory]
    let day: Day

    /// The maximum number of news stories on the page.
    private static let maximumNews = 10

    /// An estimate of the memory that it takes. The school's record and its holidays take a few kilobytes.
    var bytes: Int {
        let stories: Int = news.heapBytes { $0.title.heapBytes + $0.text.heapBytes }
        let menu: Int = meals.heapBytes { $0.dishes.heapBytes(with: \.heapBytes) }
        return 4096 + page.about.heapBytes + bells.heapBytes + atHome.heapBytes + stories + menu
    }

    /// Nil for a school that has no open page, or has switched the informer off.
    init?(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        guard let page = try SchoolPage.of(id, in: tx), page.isOpen, let school = try Directory.schools([id], in: tx).first,
            school.hasInformer
        else { return nil }
        let day = school.zone.day(of: now)
        let hours = try tx.record("select bells, holidays from school_hours where school_id = \(id)") { row in
            try (bells: row["bells", as: JSON<[BellTime]>.self].value, holidays: row["holidays", as: JSON<[SchoolHolidays]>.self].value)
        }
        let menus =
            try page.shows.contains(.menu)
            ? tx.rows(
                "select meals from published_menu where school_id = \(id) and day = \(day) and not ended order by menu_id",
                as: JSON<[MenuMeal]>.self) : []
        self.school = school
        self.page = page
        self.day = day
        bells = page.shows.contains(.bells) ? hours?.bells ?? [] : []
        holidays = page.shows.contains(.holidays) ? (hours?.holidays ?? []).filter { $0.last >= day } : []
        atHome = try ClassesAtHome.all(at: id, from: day, in: tx).filter { $0.days.kind != .holidays || page.shows.contains(.holidays) }
        meals = menus.flatMap(\.value)
        news = try NewsStory.open(of: id, limit: Self.maximumNews, in: tx)
    }
}

/// Caches public schools for a minute, so that anonymous requests cause one database read a minute.
final class RecentSchools: Sendable {
    private struct Kept: Sendable {
        let school: PublicSchool
        let readAt: Date
    }

    static let shared = RecentSchools()
    private static let seconds: TimeInterval = 60

    private let kept: BoundedCache<UUID, Kept> = BoundedCache(megabytes: 16)

    func school(_ id: UUID, at now: Date, _ database: Database) async throws -> PublicSchool? {
        if let found = kept[id], Self.isFresh(found, at: now) { return found.school }
        guard let school = try await database.read({ try PublicSchool(id, at: now, in: $0) }) else { return nil }
        kept.removeAll { !Self.isFresh($0, at: now) }
        kept.store(Kept(school: school, readAt: now), for: id, bytes: school.bytes)
        return school
    }

    /// Drops a school from this instance's cache after a change; other instances follow within a minute.
    func forget(_ id: UUID) { kept.remove(id) }

    private static func isFresh(_ kept: Kept, at now: Date) -> Bool { abs(now.timeIntervalSince(kept.readAt)) < seconds }
}
