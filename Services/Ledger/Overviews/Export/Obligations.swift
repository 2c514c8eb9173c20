import Foundation
import Kernel
import Lists
import Postgres

/// The tables of the books' export that say what is owed beside the balances, and to whom. They have no names (D-05).
struct Obligations {
    private typealias Column = ExportTable.Column

    let school: UUID
    let zone: SchoolZone

    func tables(in tx: borrowing Transaction) throws -> [ExportTable] {
        try [subscriptions(in: tx), unpaid(in: tx), cashOuts(in: tx), compensations(in: tx), supplierPayments(in: tx)]
    }

    private func subscriptions(in tx: borrowing Transaction) throws -> ExportTable {
        let rhythms: [String: String] = ["once": "один раз", "month": "каждый месяц", "visit": "за занятие"]
        let price: SQL = """
            select price from service_price where service_id = s.id order by starts_on desc, number desc limit 1
            """
        let columns: [Column] = [
            .text("Лицевой счёт", "m.number"), .text("Услуга", "s.title"), .text("Поставщик", "v.name"),
            .text("Оплата", "s.rhythm", words: rhythms), .money("Последняя цена", price), .day("С", "b.starts_on"),
            .day("По", "b.ends_on"),
        ]
        let source: SQL = """
            meals_account m join subscription b on b.account_id = m.id join paid_service s on s.id = b.service_id
            left join provider v on v.account_id = s.provider_id
            where m.school_id = \(school) and b.school_id = \(school) order by m.number, b.subscribed_at, b.id
            """
        let about = "подписки этих счетов на платные услуги школы, за все годы."
        return try ExportTable("subscriptions", about: about, columns, from: source, in: tx)
    }

    private func unpaid(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Лицевой счёт", "m.number"), .text("Что", "d.what"), .day("С", "d.first_on"), .day("По", "d.last_on"),
            .money("Сумма", "d.amount"),
        ]
        let source: SQL = """
            meals_account m join service_due d on d.account_id = m.id
            where m.school_id = \(school) and d.state = 'due' order by m.number, d.first_on, d.id
            """
        let about = "начисления за услуги, которые ждут оплаты. В остатках счетов их нет."
        return try ExportTable("unpaid-services", about: about, columns, from: source, in: tx)
    }

    private func cashOuts(in tx: borrowing Transaction) throws -> ExportTable {
        let states: [String: String] = [
            "asked": "ждёт ответа", "paid": "выплачено", "refused": "отказано", "withdrawn": "отозвано",
        ]
        let columns: [Column] = [
            .text("Лицевой счёт", "m.number"), .moment("Подано", "c.asked_at", in: zone), .money("Сумма", "c.amount"),
            .text("Способ", "c.way", words: ["cashDesk": "касса", "bank": "банк"]), .day("Ответить до", "c.due_on"),
            .text("Состояние", "c.state", words: states), .text("Документ", "c.paper"),
        ]
        let source: SQL = """
            cash_out c join meals_account m on m.id = c.account_id
            where c.school_id = \(school) order by c.asked_at, c.id
            """
        let about = "заявления семей о возврате остатка, за все годы, без банковских реквизитов."
        return try ExportTable("cash-outs", about: about, columns, from: source, in: tx)
    }

    private func compensations(in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [Column] = [
            .text("Лицевой счёт", "m.number"), .text("Месяц", "to_char(c.month, 'YYYY-MM')"),
            .money("Начислено", "c.amount"), .money("Выплачено", "c.paid"), .text("Документ", "c.paper"),
        ]
        let source: SQL = """
            (select id, school_id, person_id, month, amount, paid, paper from compensation
                union all select id, school_id, person_id, month, 0, paid, paper from compensation_rest) c
            left join meals_account m on m.person_id = c.person_id
            where c.school_id = \(school) order by c.month, m.number, c.id
            """
        let about = "компенсации за питание детей, которые учатся на дому, за все годы."
        return try ExportTable("compensations", about: about, columns, from: source, in: tx)
    }

    private func supplierPayments(in tx: borrowing Transaction) throws -> ExportTable {
        let funds: [String: String] = [
            "federal": "федеральный бюджет", "regional": "региональный бюджет", "municipal": "муниципальный бюджет",
            "accounts": "лицевые счета", "agent": "платёжный агент",
        ]
        let columns: [Column] = [
            .day("День", "paid_on"), .text("Поручение", "number"), .text("За месяц", "to_char(month, 'YYYY-MM')"),
            .text("Источник", "fund", words: funds),
            .money("Сумма", "case when target = 'supplier' then amount else -amount end"),
            .text("Причина отмены", "reason"), .text("Поставщик", "party.name"), .text("Договор", "party.contract"),
        ]
        let source: SQL = """
            supplier_payment p left join lateral (
                select s.name, s.contract from supply_party s
                where s.school_id = p.school_id and s.side = 'supplier' and coalesce(
                    s.contract_id = p.contract_id, s.inn = (select former_inn from supply_contract where id = p.contract_id))
                order by s.changed_at > p.made_at, s.number desc limit 1
            ) party on true
            where school_id = \(school) order by paid_on, made_at, id
            """
        let about = "платежи поставщику питания за все годы. У аванса нет месяца, отмена и возврат стоят с минусом."
        return try ExportTable("supplier-payments", about: about, columns, from: source, in: tx)
    }
}
