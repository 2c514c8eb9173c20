import Directory
import Postgres
import Web

/// The routes of the reports on certificate money, for payers and for the organisations paid (CE-11, CE-13).
struct FundingRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let month = FundingReports.month
        let ofPage = FundingReports.month.and(FundingReports.page)
        book.get("/ledger/certificate-money", .seeCertificateMoney, about: .anySchool) { try await CertificateMoneyPage.lead($0, database) }
        book.page(
            "/ledger/schools/{school}/certificate-money", .seeCertificateMoney, about: school, inputs: ofPage.and(FundingReports.year)
        ) {
            try await CertificateMoneyPage(for: $0, database)
        }
        book.page("/ledger/schools/{school}/certificate-registers/{organisation}", .seeCertificateMoney, about: school, inputs: ofPage) {
            try await MonthlyRegisterPage(.payer, for: $0, database)
        }
        book.file(
            "/ledger/schools/{school}/certificate-registers/{organisation}/register.xlsx", .seeCertificateMoney, about: school,
            holding: .noNames,
            inputs: month
        ) { try await MonthlyRegisterPage.sheet(.payer, for: $0, database) }
        book.page("/ledger/schools/{school}/certificate-register", .seeOwnCertificateRegister, about: school, inputs: ofPage) {
            try await MonthlyRegisterPage(.organisation, for: $0, database)
        }
        book.file(
            "/ledger/schools/{school}/certificate-register.xlsx", .seeOwnCertificateRegister, about: school, holding: .noNames,
            inputs: month
        ) {
            try await MonthlyRegisterPage.sheet(.organisation, for: $0, database)
        }
    }
}
