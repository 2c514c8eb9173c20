import Foundation
import Web

/// The address of a teacher's page, for readers who hold `.seeTeacherPage` anyway. Other pages ask `StaffLinks`.
enum TeacherPageAddress {
    static func of(_ teacher: UUID, at school: UUID) -> String {
        Routes.address("/journal/schools/{school}/teachers/{teacher}", school, teacher)
    }
}
