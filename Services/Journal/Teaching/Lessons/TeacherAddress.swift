import Foundation
import Kernel
import Web

/// The addresses of a teacher's pages that exist both for a class and for a group of it.
/// A nil group means the whole class.
package enum TeacherAddress {
    typealias Query = KeyValuePairs<String, (any AddressValue)?>

    /// The gradebook of a subject, opened on a lesson; without a day, on the lesson nearest to today.
    package static func gradebook(
        _ schoolClass: UUID, _ subject: String, _ day: Day?, _ number: Int?, group: UUID? = nil, isSaved: Bool = false
    )
        -> String
    {
        let query: Query = ["subject": subject, "day": day, "number": number, "saved": isSaved ? 1 : nil]
        guard let group else { return Routes.address("/journal/classes/{class}/gradebook", schoolClass, query: query) }
        return Routes.address("/journal/groups/{group}/gradebook", group, query: query)
    }

    /// The address of a lesson's keypad, its page for a phone.
    static func keypad(_ schoolClass: UUID, _ day: Day, _ number: Int, group: UUID?, query: Query = [:], fragment: String? = nil) -> String
    {
        guard let group else {
            return Routes.address(
                "/journal/classes/{class}/lessons/{day}/{number}/keypad", schoolClass, day, number, query: query, fragment: fragment)
        }
        return Routes.address("/journal/groups/{group}/lessons/{day}/{number}/keypad", group, day, number, query: query, fragment: fragment)
    }

    /// The address of the register: all lessons of a period in one table.
    static func register(_ schoolClass: UUID, group: UUID?, query: Query = [:]) -> String {
        guard let group else { return Routes.address("/journal/classes/{class}/register", schoolClass, query: query) }
        return Routes.address("/journal/groups/{group}/register", group, query: query)
    }

    /// The address of the register as a PDF.
    static func printedRegister(_ schoolClass: UUID, group: UUID?, query: Query) -> String {
        guard let group else { return Routes.address("/journal/classes/{class}/register.pdf", schoolClass, query: query) }
        return Routes.address("/journal/groups/{group}/register.pdf", group, query: query)
    }

    /// The address of the page that plans control works.
    static func controlWorks(_ schoolClass: UUID, group: UUID?, query: Query = [:]) -> String {
        guard let group else { return Routes.address("/journal/classes/{class}/control-works", schoolClass, query: query) }
        return Routes.address("/journal/groups/{group}/control-works", group, query: query)
    }

    /// The address of the page that releases pupils from a subject.
    static func releases(_ schoolClass: UUID, group: UUID?, query: Query = [:]) -> String {
        guard let group else { return Routes.address("/journal/classes/{class}/releases", schoolClass, query: query) }
        return Routes.address("/journal/groups/{group}/releases", group, query: query)
    }

    /// The address of the page that sets a period's final marks.
    static func results(_ schoolClass: UUID, group: UUID?, query: Query = [:]) -> String {
        guard let group else { return Routes.address("/journal/classes/{class}/results", schoolClass, query: query) }
        return Routes.address("/journal/groups/{group}/results", group, query: query)
    }
}
